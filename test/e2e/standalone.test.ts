import { existsSync, lstatSync, mkdirSync, mkdtempSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { makeHistory } from "../support/git/history.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { type GitalyProcess, gitaly, type ReadyFacts, startServe } from "../support/server/gitaly-process.ts";

// An operator's disk and configuration file of Gitaly's, driven as they are: `gitaly serve FILE`.
const root = mkdtempSync(join(tmpdir(), "disk-"));
const [repositories, fast, source] = ["repositories", "fast", "source"].map((name) => join(root, name)) as [string, string, string];
const socket = join(root, "gitaly.socket");
const file = join(root, "config.toml");
const repository = { storageName: "default", relativePath: "@hashed/ab/cd/app.git" };
const onDisk = join(repositories, repository.relativePath);

let node: GitalyProcess;
let facts: ReadyFacts;
let client: GitalyClient;

/** The file that the standalone guide shows, with directories of this test, and a second storage. */
function writeConfig(): void {
  const page = readFileSync(join(packageRoot, "docs", "guides", "standalone.md"), "utf8");
  const shown = /^```toml\n(# config\.toml\n.*?)^```$/ms.exec(page)?.[1] ?? "";
  const here = shown
    .replace("/run/gitaly/gitaly.socket", socket)
    .replace("/srv/git/repositories", repositories)
    .replace("localhost:9236", "localhost:0");
  expect(here).toContain(`path = "${repositories}"`);
  writeFileSync(file, `bin_dir = "/opt/gitaly"\nhttp_addr = "127.0.0.1:0"\n${here}\n[[storage]]\nname = "fast"\npath = "${fast}"\n`);
}

beforeAll(async () => {
  for (const dir of [repositories, fast]) mkdirSync(dir);
  makeHistory(source, 30);
  await git("clone", "--quiet", "--mirror", source, onDisk);
  writeConfig();
  node = startServe(join(root, "ready"), [file]);
  facts = await node.ready();
  client = new GitalyClient({ addresses: [facts.grpc] });
});

afterAll(async () => {
  await client.close();
  await node[Symbol.asyncDispose]();
  await rm(root, { recursive: true, force: true });
});

const url = () => `http://${facts.http}/${repository.relativePath}`;
const revParse = async (dir: string, revision: string) => (await git("-C", dir, "rev-parse", revision)).trim();

async function listedRefs(): Promise<string[]> {
  const names: string[] = [];
  for await (const { references } of client.ref.listRefs({ repository, patterns: [Buffer.from("refs/")] })) {
    names.push(...references.map(({ name, target }) => `${target} ${name}`));
  }
  return names.sort();
}

test("the node listens on the socket of the file, and not on a TCP port for gRPC", async () => {
  expect(facts).toMatchObject({ grpc: `unix:${socket}`, gossip: "" });
  expect(lstatSync(socket).isSocket()).toBe(true);
  expect(await gitaly(["status", "--addr", facts.grpc])).toMatchObject({ code: 0, stdout: expect.stringContaining("storage fast") });
});

test("a repository that stock git made is cloned, found and listed as it is", async () => {
  const clone = join(root, "clone");
  await git("clone", "--quiet", url(), clone);
  expect(await revParse(clone, "HEAD")).toBe(await revParse(source, "main"));
  const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from("main") });
  expect(commit?.id).toBe(await revParse(onDisk, "main"));
  const refs = (await git("-C", onDisk, "for-each-ref", "--format=%(objectname) %(refname)")).trim().split("\n");
  expect(await listedRefs()).toEqual(refs.sort());
});

test("stock git on the disk sees each push at once, and the node sees each change of stock git at once", async () => {
  for (let i = 0; i < 5; i++) {
    await git("-C", source, "commit", "--quiet", "--allow-empty", "-m", `change ${i}`);
    await git("-C", source, "push", "--quiet", url(), "main");
    const tip = await revParse(source, "main");
    expect(await revParse(onDisk, "refs/heads/main")).toBe(tip);

    await git("-C", onDisk, "update-ref", `refs/heads/direct-${i}`, tip);
    expect(await listedRefs()).toContain(`${tip} refs/heads/direct-${i}`);
    await git("-C", onDisk, "pack-refs", "--all", "--prune");
    await git("-C", onDisk, "branch", "-D", "--quiet", `direct-${i}`);
    expect(await listedRefs()).not.toContain(`${tip} refs/heads/direct-${i}`);
  }
  await git("-C", onDisk, "gc", "--quiet", "--prune=now");
  expect((await client.commit.findCommit({ repository, revision: Buffer.from("main~3") })).commit?.id).toBe(
    await revParse(source, "main~3"),
  );
  expect(await runGit(["-C", onDisk, "fsck", "--full", "--strict"])).toMatchObject({ code: 0 });
});

test("a repository that appears on the disk is served, and one in another storage has its own URL", async () => {
  await git("clone", "--quiet", "--mirror", source, join(fast, "new.git"));
  const inFast = `http://${facts.http}/-/storage/fast/new.git`;
  expect((await git("ls-remote", inFast, "refs/heads/main")).slice(0, 40)).toBe(await revParse(source, "main"));
  expect(await runGit(["ls-remote", `http://${facts.http}/new.git`])).toMatchObject({ code: 128 });
  const { stdout } = await gitaly(["repo", "list", "--storage", "fast", "--json", "--addr", facts.grpc]);
  expect(JSON.parse(stdout)).toMatchObject([{ relative_path: "new.git" }]);
  const created = await gitaly(["repo", "create", "made.git", "--storage", "fast", "--addr", facts.grpc]);
  expect(created.stdout).toContain(`http://${facts.http}/-/storage/fast/made.git`);
  expect(existsSync(join(fast, "made.git", "HEAD"))).toBe(true);
});

test("the node is not ready while no storage is mounted, and serves again once they are back", async () => {
  const ready = async () => (await fetch(`http://${facts.http}/-/ready`)).status;
  for (const dir of [repositories, fast]) renameSync(dir, `${dir}-away`);
  await expect.poll(ready).toBe(503);
  expect(await runGit(["ls-remote", url()])).toMatchObject({ code: 128, stderr: expect.stringContaining("503") });
  expect(existsSync(repositories)).toBe(false);
  for (const dir of [repositories, fast]) renameSync(`${dir}-away`, dir);
  await expect.poll(ready).toBe(200);
  expect((await git("ls-remote", url(), "refs/heads/main")).slice(0, 40)).toBe(await revParse(source, "main"));
});

test("a second node with the same storages does not start, and says why", async () => {
  const { code, stderr } = await gitaly(["serve", file]);
  expect([code, stderr]).toEqual([1, expect.stringMatching(/another node uses the data directory.*\nhint: .* stop it first/)]);
});

test("a killed node leaves its socket behind, and the next one replaces it", async () => {
  await node.stop("SIGKILL");
  expect(existsSync(socket)).toBe(true);
  node = startServe(join(root, "ready"), [file]);
  facts = await node.ready();
  const { commit } = await client.commit.findCommit({ repository, revision: Buffer.from("main") });
  expect(commit?.id).toBe(await revParse(source, "main"));
  expect(await node.stop("SIGTERM")).toBe(0);
  expect(existsSync(socket)).toBe(false);
});

test("a storage that is not there ends the start with exit code 2, and is not made", async () => {
  const missing = join(root, "not-mounted");
  const wrong = join(root, "wrong.toml");
  writeFileSync(wrong, `[[storage]]\nname = "default"\npath = "${missing}"\n`);
  expect(await gitaly(["serve", wrong])).toMatchObject({ code: 2, stderr: `gitaly: storage "default": ${missing} does not exist\n` });
  expect(await gitaly(["check", wrong])).toMatchObject({ code: 1, stdout: expect.stringContaining("FAIL  storage default") });
  expect(existsSync(missing)).toBe(false);
});
