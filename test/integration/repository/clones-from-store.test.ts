import { randomBytes } from "node:crypto";
import { appendFile, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Gateway } from "../../../src/http/server/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { createRefs } from "../../support/git/raw-push.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { askForPacks } from "../../support/git/uri-clone.ts";
import { type ServicesNode, startServicesNode } from "../../support/grpc/services-node.ts";
import { makeGateway } from "../../support/http/start-gateway.ts";
import { reservePort } from "../../support/network/reserved-port.ts";

// Stock git downloads the packs of a directory store from the node.
let root: string;
let node: ServicesNode;
let url: string;
let work: string;
let clones = 0;

beforeEach(async () => {
  const dir = await tempDir();
  const port = await reservePort();
  const publicUrl = `http://127.0.0.1:${port}`;
  node = await startServicesNode(dir.path, "n1", { publicUrl });
  const gateway: Gateway = await makeGateway(
    node.smartHttp,
    {},
    { openObject: async (...address) => (node.publicObjects as NonNullable<typeof node.publicObjects>).open(...address) },
  );
  await gateway.listen({ host: "127.0.0.1", port });
  [root, url, work] = [dir.path, `${publicUrl}/a.git`, join(dir.path, "work")];
  return async () => {
    await gateway[Symbol.asyncDispose]();
    await node[Symbol.asyncDispose]();
    await dir[Symbol.asyncDispose]();
  };
});

/** Creates a repository whose first pack is worth a download. */
async function create(objectFormat: "sha1" | "sha256" = "sha1"): Promise<void> {
  await node.storage.create("a.git", { objectFormat, head: "refs/heads/main" }, neverAborted);
  await git("init", "-q", "-b", "main", `--object-format=${objectFormat}`, work);
  await writeFile(join(work, "large"), randomBytes(1_500_000));
  await push();
}

async function push(ref = "main", ...options: string[]): Promise<string> {
  await appendFile(join(work, "file"), `${randomBytes(20).toString("hex")}\n`);
  await git("-C", work, "add", ".");
  await git("-C", work, "commit", "-q", "-m", "change", ...options);
  await git("-C", work, "push", "-q", "--force", url, `HEAD:refs/heads/${ref}`);
  return await head();
}

const head = async () => (await git("-C", work, "rev-parse", "HEAD")).trim();
const repack = () => node.upkeep.repack("a.git", { prune: "never" }, neverAborted);

/** Clones with stock git and checks the clone. `downloads` counts the packs that git fetched by their URLs. */
async function clone(...options: string[]): Promise<{ downloads: number; dir: string; refs: string }> {
  const dir = join(root, `clone-${clones++}`);
  const env = { GIT_TRACE: `${dir}.trace` };
  const config = ["-c", "fetch.uriprotocols=https,http", "-c", "protocol.version=2"];
  const { code, stderr } = await runGit([...config, "clone", "-q", ...options, url, dir], { env });
  expect([code, stderr]).toEqual([0, ""]);
  await git("-C", dir, "fsck", "--full", "--strict");
  const trace = await readFile(`${dir}.trace`, "utf8");
  const refs = await git("-C", dir, "for-each-ref", "--format=%(objectname) %(refname)");
  return { downloads: trace.match(/run_command: git http-fetch /g)?.length ?? 0, dir, refs };
}

const has = async (dir: string, oid: string) => (await runGit(["-C", dir, "cat-file", "-e", oid])).code === 0;

test.each(["sha1", "sha256"] as const)(
  "a clone of a %s repository downloads the large pack, and the node sends the small ones",
  async (format) => {
    await create(format);
    for (let i = 0; i < 3; i++) await push();
    await push("side");
    await git("-C", work, "tag", "-a", "-m", "first", "v1");
    await git("-C", work, "push", "-q", url, "v1");
    const { downloads, refs } = await clone("--mirror");
    expect(downloads).toBe(1);
    expect(refs).toBe(await git("ls-remote", url, "refs/*").then((text) => text.replaceAll("\t", " ").replace(/.*\^\{\}\n/g, "")));
    expect((await clone("--mirror", "-c", "transfer.fsckObjects=true")).downloads).toBe(1);
  },
);

test.each([["--depth=1"], ["--filter=blob:none", "--no-checkout"]])("a clone with %s comes from the node", async (...options) => {
  await create();
  expect((await clone(...options)).downloads).toBe(0);
});

test("a clone that leaves out little gets the packs, and one that leaves out much does not", async () => {
  await create();
  const note = (await git("-C", work, "commit-tree", "-p", "HEAD", "-m", "note", "HEAD^{tree}")).trim();
  await git("-C", work, "push", "-q", url, `${note}:refs/notes/a`);
  expect((await clone("--single-branch")).downloads).toBe(1);
  await writeFile(join(work, "other"), randomBytes(500_000));
  await push("other");
  expect((await clone("--single-branch")).downloads).toBe(0);
  expect((await clone()).downloads).toBe(1);
});

test("a clone gets the packs of the branches, however much only internal refs reach", async () => {
  await create();
  await git("-C", work, "checkout", "-q", "--detach");
  await writeFile(join(work, "other"), randomBytes(1_500_000));
  await git("-C", work, "add", ".");
  await git("-C", work, "commit", "-q", "-m", "internal");
  await git("-C", work, "push", "-q", url, "HEAD:refs/merge-requests/1/head");
  await repack();
  const { downloads, dir } = await clone();
  expect([downloads, await has(dir, await head())]).toEqual([1, false]);
  expect((await clone("--mirror")).downloads).toBe(2);
});

test("a fetch into a clone gets only what is new", async () => {
  await create();
  const { dir } = await clone();
  const oid = await push();
  await git("-C", dir, "-c", "fetch.uriprotocols=https,http", "fetch", "-q");
  expect(await has(dir, oid)).toBe(true);
});

test("nobody gets objects that no ref reaches, neither before nor after everything is packed anew", async () => {
  await create();
  const hidden = await push();
  await push("main", "--amend");
  const before = await clone();
  expect([before.downloads, await has(before.dir, hidden)]).toEqual([0, false]);
  expect((await repack())?.packs).toHaveLength(2);
  const after = await clone();
  expect([after.downloads, await has(after.dir, hidden)]).toEqual([1, false]);
});

test("a ref that needs the pack of unreachable objects sends clones to the node", async () => {
  await create();
  const hidden = await push();
  await push("main", "--amend");
  await repack();
  await createRefs(url, work, ["refs/heads/back"], hidden, [hidden]);
  const { downloads, dir } = await clone();
  expect([downloads, await has(dir, hidden)]).toEqual([0, true]);
});

test("a URL outlives pushes and compactions", async () => {
  await create();
  const [address = ""] = await askForPacks(url, [await head()]);
  await push();
  await repack();
  expect(await askForPacks(url, [await head()])).not.toContain(address);
  const pack = Buffer.from(await (await fetch(address)).arrayBuffer());
  expect([pack.toString("latin1", 0, 4), pack.length > 1_500_000]).toEqual(["PACK", true]);
  const part = await fetch(address, { headers: { Range: "bytes=100-199" } });
  expect([part.status, part.headers.get("content-range")]).toEqual([206, `bytes 100-199/${pack.length}`]);
  expect(Buffer.from(await part.arrayBuffer()).equals(pack.subarray(100, 200))).toBe(true);
  expect((await fetch(address, { headers: { Range: `bytes=${pack.length}-` } })).status).toBe(416);
});

test("a URL that was changed is refused", async () => {
  await create();
  const [address = ""] = await askForPacks(url, [await head()]);
  const later = address.replace(/expires=(\d+)/, (_, seconds: string) => `expires=${Number(seconds) + 1}`);
  for (const changed of [later, address.replace(".pack", ".idx"), address.replace(/.$/, "x"), address.replace(/\?.*/, "")]) {
    const answer = await fetch(changed);
    expect([answer.status, await answer.text()]).toEqual([403, "the signature of the URL is wrong\n"]);
  }
  expect((await fetch(address, { method: "PUT" })).status).toBe(405);
});
