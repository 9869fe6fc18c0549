import { mkdirSync, mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { GitalyClient } from "../../src/client/index.ts";
import { makeHistory } from "../support/git/history.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { contains, type ExpectedCall, historyFacts, readingCalls } from "../support/grpc/gitaly-calls.ts";
import { buildGitalyClient, GitalyClientProgram, hasGo } from "../support/grpc/gitaly-client-program.ts";
import { type GitalyProcess, removeDataDirs, startGitaly, startServe } from "../support/server/gitaly-process.ts";

// Gitaly's own client for Go, with its sidechannels, against a cluster and a plain disk. It is what GitLab's programs use.
if (!hasGo) process.stdout.write("gitaly-client: skipped: Go is not installed\n");

const secret = "a secret";
const env = { GITALY_AUTH_TOKEN: secret };
const repository = { storageName: "default", relativePath: "group/app.git" };

const otherCalls: readonly ExpectedCall[] = [
  ["ServerService.ServerInfo", {}, { storageStatuses: [{ storageName: "default", readable: true, writeable: true }] }],
  ["ServerService.DiskStatistics", {}, { storageStatuses: [{ storageName: "default" }] }],
  ["ServerService.ReadinessCheck", {}, { okResponse: {} }],
  ["RepositoryService.OptimizeRepository", { repository }, {}],
];

/** The node that is asked is not the founder, so that most calls pass through a node that does not own the repository. */
const modes: Record<string, (root: string) => Promise<GitalyProcess[]>> = {
  "in a cluster of three": async (root) => {
    const founder = startGitaly(join(root, "n1"), [], env);
    const join1 = ["--join-addr", `http://${(await founder.ready()).grpc}`];
    return [startGitaly(join(root, "n2"), join1, env), startGitaly(join(root, "n3"), join1, env), founder];
  },
  "on a plain disk": async (root) => {
    const storage = join(root, "storage");
    mkdirSync(storage);
    writeFileSync(join(root, "config.toml"), `[[storage]]\nname = "default"\npath = "${storage}"\n`);
    return [startServe(join(root, "node"), [join(root, "config.toml"), "--listen-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"], env)];
  },
};

beforeAll(async () => {
  if (hasGo) await buildGitalyClient();
}, 600_000);

describe.runIf(hasGo).each(Object.keys(modes))("Gitaly's client %s", (mode) => {
  const root = mkdtempSync(join(tmpdir(), "gitaly-client-"));
  const source = join(root, "source");
  const inSource = (...args: string[]) => git("-C", source, ...args);
  let nodes: GitalyProcess[] = [];
  let client: GitalyClientProgram;
  let tip: string;

  beforeAll(async () => {
    makeHistory(source, 200);
    tip = (await inSource("rev-parse", "main")).trim();
    nodes = await (modes[mode] as (typeof modes)[string])(root);
    const [facts] = await Promise.all(nodes.map((node) => node.ready()));
    client = new GitalyClientProgram(facts?.grpc ?? "", secret);
    expect(await client.call("RepositoryService.CreateRepository", { repository })).toMatchObject({ code: "OK" });
  }, 120_000);
  afterAll(async () => {
    await client[Symbol.asyncDispose]();
    for (const node of nodes) await node[Symbol.asyncDispose]();
    await removeDataDirs(root);
  });

  test("git pushes, clones and fetches over SSH as with GitLab's shell", async () => {
    const url = `git@host:${repository.relativePath}`;
    expect(await runGit(["-C", source, "push", url, "--all"], { env: client.overSsh })).toMatchObject({ code: 0 });
    for (const version of [0, 1, 2]) {
      const clone = join(root, `ssh-${version}`);
      const statistics = join(root, `statistics-${version}`);
      const options = { env: { ...client.overSsh, GITALY_STATISTICS: statistics } };
      expect(await runGit(["-c", `protocol.version=${version}`, "clone", "--depth=3", url, clone], options)).toMatchObject({ code: 0 });
      expect((await git("-C", clone, "rev-parse", "HEAD")).trim()).toBe(tip);
      expect(readFileSync(statistics, "utf8")).toMatch(/wants:\d.*deepen:"deepen 3"/);
      expect(await runGit(["-C", clone, "-c", `protocol.version=${version}`, "fetch", "--unshallow"], options)).toMatchObject({ code: 0 });
      expect(await git("-C", clone, "rev-list", "--count", "HEAD")).toBe(await inSource("rev-list", "--count", "main"));
    }
    const archive = await runGit(["archive", `--remote=${url}`, "main"], { env: client.overSsh });
    expect(archive).toMatchObject({ code: 0, stdout: expect.stringContaining(tip) });
  });

  test("git pushes, clones and fetches a part over HTTP as with Workhorse", async () => {
    await using front = await client.serveHttp(root);
    const url = `${front.url}/${repository.relativePath}`;
    await inSource("push", "--quiet", url, "main:refs/heads/over-http");
    for (const version of [0, 2]) {
      const clone = join(root, `http-${version}`);
      await git("-c", `protocol.version=${version}`, "clone", "--quiet", "--bare", "--filter=blob:none", url, clone);
      expect((await git("-C", clone, "rev-parse", "over-http")).trim()).toBe(tip);
    }
    const refused = await runGit(["-C", join(root, "http-0"), "fetch", url, "1".repeat(40)]);
    expect(refused.stderr).toContain(`not our ref ${"1".repeat(40)}`);
  });

  test("the two older calls that its present version lacks answer to ours", async () => {
    const { grpc } = await (nodes[0] as GitalyProcess).ready();
    await using ours = new GitalyClient({ addresses: `http://${grpc}`, token: secret });
    const want = `want ${tip}\n`;
    const request = Buffer.from(`${(want.length + 4).toString(16).padStart(4, "0")}${want}00000009done\n`);
    for (const [call, key] of [[ours.smartHttp.postUploadPack, "data"] as const, [ours.ssh.sshUploadPack, "stdin"] as const]) {
      const messages = (async function* () {
        yield { repository };
        yield { [key]: request };
      })();
      let answer = "";
      for await (const message of call(messages) as AsyncIterable<{ data?: Uint8Array; stdout?: Uint8Array }>) {
        answer += Buffer.from(message.data ?? message.stdout ?? []).toString("latin1");
      }
      expect(answer).toContain("0008NAK\nPACK");
    }
  });

  test("each call that reads a repository or the node answers what git says", async () => {
    const facts = await historyFacts(source);
    const url = `git@host:${repository.relativePath}`;
    expect(await runGit(["-C", source, "push", url, "main", "v1", "refs/signed/one", ":over-http"], { env: client.overSsh })).toMatchObject(
      { code: 0 },
    );
    const problems: unknown[] = [];
    for (const [method, request, response] of [...otherCalls, ...readingCalls(repository, facts)]) {
      const { code, message, responses } = await client.call(method, request);
      const first = responses?.[0];
      if (code !== "OK" || !first || !contains(first, response))
        problems.push({ method, code, message, first: JSON.stringify(first)?.slice(0, 300) });
    }
    expect(problems).toEqual([]);
  });

  test("a fork is made, changed and removed, and errors have their codes", async () => {
    const fork = { ...repository, relativePath: "group/fork.git" };
    expect(await client.call("RepositoryService.CreateFork", { repository: fork, sourceRepository: repository })).toMatchObject({
      code: "OK",
    });
    const ref = btoa("refs/heads/written");
    expect(await client.call("RepositoryService.WriteRef", { repository: fork, ref, revision: btoa(tip) })).toMatchObject({ code: "OK" });
    expect(await client.call("RefService.RefExists", { repository: fork, ref })).toMatchObject({ responses: [{ value: true }] });
    expect(await client.call("RepositoryService.RemoveRepository", { repository: fork })).toMatchObject({ code: "OK" });
    expect(await client.call("RepositoryService.RemoveRepository", { repository: fork })).toMatchObject({ code: "NotFound" });
    expect(await client.call("RefService.ListRefs", { repository: { ...repository, storageName: "x" } })).toMatchObject({
      code: "InvalidArgument",
    });
  });
});
