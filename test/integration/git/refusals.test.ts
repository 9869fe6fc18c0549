import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { encodePkt, flushPkt } from "../../../src/git/protocol/pkt-line.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
let node: ServerNode;
let client: GitalyClient;
let url: string;
let tip: string;
const repository = { storageName: "default", relativePath: "r.git" };

beforeAll(async () => {
  nodes = await ServerFixture.open();
  node = await nodes.start("n1");
  await node.server.whenReady(neverAborted);
  client = new GitalyClient({ addresses: node.server.info.grpc });
  await client.repository.createRepository({ repository });
  url = `http://${node.server.info.http}/r.git`;
  const work = join(nodes.root, "work");
  await git("init", "-q", "--object-format=sha1", "-b", "main", work);
  await git("-C", work, "commit", "-q", "--allow-empty", "-m", "one");
  await git("-C", work, "push", "-q", url, "main");
  tip = (await git("-C", work, "rev-parse", "HEAD")).trim();
});
afterAll(async () => {
  await client.close();
  await nodes[Symbol.asyncDispose]();
});

/** The warnings and errors that the node has logged since its log had `length` lines, but for those about its missing database. */
const complaintsSince = (length: number) =>
  node.log.slice(length).filter((line) => /"level":"(warn|error)"|damage/.test(line) && !line.includes("catalog"));

const mistakes = [
  ["--shallow-since=2037-01-01", "fatal: remote error: no commits selected for shallow requests"],
  ["--shallow-exclude=main", "fatal: remote error: no commits selected for shallow requests"],
  ["--shallow-exclude=nothing", "deepen-not nothing"],
  ["--filter=sparse:oid=main:nofile", "remote: fatal: unable to access sparse blob in 'main:nofile'"],
] as const;

test.each(mistakes.flatMap(([flag, reason]) => [0, 2].map((version) => ({ flag, reason, version }))))(
  "a fetch with $flag fails with git's reason in protocol version $version, and the node logs no warning",
  async ({ flag, reason, version }) => {
    const lines = node.log.length;
    const into = join(nodes.root, `into-${version}${flag.replaceAll(/\W/g, "-")}`);
    await git("init", "-q", "--object-format=sha1", into);
    const { code, stderr } = await runGit(["-C", into, "-c", `protocol.version=${version}`, "fetch", "-q", flag, url, "main"]);
    expect({ code, stderr }).toEqual({ code: 128, stderr: expect.stringContaining(reason) as string });
    expect(stderr).not.toMatch(/HTTP|curl/);
    expect(complaintsSince(lines)).toEqual([]);
  },
);

test("over gRPC, a fetch that git refuses succeeds with git's reason as its last packet", async () => {
  const lines = node.log.length;
  async function* requests() {
    yield { repository, gitProtocol: "version=2" };
    const request = [encodePkt("command=fetch"), Buffer.from("0001"), encodePkt(`want ${tip}`), encodePkt("deepen-since 2114380800")];
    yield { data: Buffer.concat([...request, encodePkt("done"), flushPkt]) };
  }
  const answer: Uint8Array[] = [];
  for await (const { data } of client.smartHttp.postUploadPack(requests())) answer.push(data);
  const expected = [encodePkt("shallow-info\n"), encodePkt("ERR no commits selected for shallow requests")];
  expect(Buffer.concat(answer).toString("latin1")).toBe(Buffer.concat(expected).toString("latin1"));
  expect(complaintsSince(lines)).toEqual([]);
});
