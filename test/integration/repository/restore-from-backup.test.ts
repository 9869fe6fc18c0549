import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { digestOfBytes, openStoreReader } from "../../../src/storage/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { backUp, digestsBelow, repoCommand } from "../../support/cli/backup-cli.ts";
import type { FakeCli } from "../../support/cli/fake-cli.ts";
import { UserScene } from "../../support/cli/user-scene.ts";
import { archiveOf, entry, storedHooks } from "../../support/hooks/hook-archives.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

let nodes: ServerFixture;
let node: ServerNode;
let scene: UserScene;
let grpc: string;
let storeDir: string;
let backups = 0;

beforeAll(async () => {
  nodes = await ServerFixture.open();
  storeDir = join(nodes.root, "store");
  node = await nodes.start("a", { "object-storage": pathToFileURL(storeDir).href });
  const { server } = node;
  await server.whenReady(neverAborted);
  grpc = server.info.grpc;
  scene = new UserScene(server.info, await tempDir());
});
afterAll(async () => {
  await scene[Symbol.asyncDispose]();
  await nodes[Symbol.asyncDispose]();
});

const repo = (args: string[], fake?: FakeCli) => repoCommand(grpc, args, fake);
const named = (relativePath: string) => ({ storageName: "default", relativePath });
const urlOf = (path: string) => scene.node.urlOf(named(path));
const refsOf = (path: string) => scene.user.git(scene.path(), "ls-remote", "--symref", urlOf(path));
const push = (work: string, path: string, ...args: string[]) => scene.user.git(work, "push", "-q", urlOf(path), ...args);

async function ok(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await repo(args);
  expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
  return stdout;
}

async function newBackup(): Promise<string> {
  const dir = join(nodes.root, `backup-${backups++}`);
  expect(await backUp(storeDir, dir)).toBe(0);
  return dir;
}

/** A repository with one commit on main. */
async function publish(path: string, files: Record<string, string | Uint8Array> = { "a.txt": path }): Promise<string> {
  await ok("create", path);
  const work = await scene.init(`work-${path}`, { ".gitattributes": "*.bin filter=lfs\n", ...files });
  if (Object.keys(files).some((name) => name.endsWith(".bin"))) await scene.user.git(work, "lfs", "push", "--all", urlOf(path));
  await push(work, path, "main");
  return work;
}

/** Deletes a repository's pool and tombstones, as the collector does after the retention. Its records are permanent. */
function dropFilesWith(content: Uint8Array): void {
  const key = Object.keys(digestsBelow(storeDir)).find((file) => file.endsWith(digestOfBytes(content))) ?? "";
  rmSync(join(storeDir, ...key.split("/").slice(0, 2)), { recursive: true });
}

test("a fork comes back with its inherited LFS objects, settings and hooks after it and its source were collected", async () => {
  // Both take several reads of the backup.
  const [large, blob] = [randomBytes(5 * 1024 ** 2), randomBytes(3 * 1024 ** 2)];
  await publish("source.git", { "large.bin": large, "small.bin": "small", blob });
  await ok("fork", "source.git", "fork.git");
  await ok("set", "fork.git", "--protect", "main", "--symbolic-ref", "master=main", "--expires", "30d");
  await scene.node.call("gitaly.RepositoryService/SetCustomHooks", [
    { repository: named("fork.git"), data: archiveOf(entry("custom_hooks/update")) },
  ]);
  const refs = await refsOf("fork.git");
  for (const path of ["source.git", "fork.git"]) await ok("rm", path, "--yes");
  const backup = await newBackup();
  const backupBefore = digestsBelow(backup);
  dropFilesWith(large);

  const storeBefore = digestsBelow(join(storeDir, "repos"));
  expect(await ok("restore", "fork.git", "--from", backup, "--dry-run")).toMatch(/create +refs\/heads\/main[\s\S]*nothing was changed/);
  expect(digestsBelow(join(storeDir, "repos"))).toEqual(storeBefore);
  expect(await ok("restore", "fork.git", "--from", backup)).toMatch(
    /^the backup's generation \d+ is from [\s\S]*fork.git has the refs of generation \d+ of the backup/,
  );

  expect(await refsOf("fork.git")).toBe(refs);
  expect(String(await storedHooks(scene.node, named("fork.git")))).toContain("custom_hooks/update");
  expect(JSON.parse(await ok("info", "fork.git", "--json"))).toMatchObject({ protected_branches: ["main"], expires_at: null });
  const clone = await scene.clone(named("fork.git"));
  expect(["large.bin", "small.bin", "blob"].map((name) => digestOfBytes(readFileSync(join(clone, name))))).toEqual(
    [large, Buffer.from("small"), blob].map(digestOfBytes),
  );
  expect(await ok("fsck", "fork.git", "--content")).toContain("is sound");
  expect(digestsBelow(backup)).toEqual(backupBefore);
  expect(await backUp(storeDir, backup)).toBe(0);
});

test("a removed repository gets its hooks back without a backup too, but a restore of single refs adds none", async () => {
  await publish("hooked.git");
  await scene.node.call("gitaly.RepositoryService/SetCustomHooks", [
    { repository: named("hooked.git"), data: archiveOf(entry("custom_hooks/update")) },
  ]);
  const [{ generation }] = JSON.parse(await ok("history", "hooked.git", "--json"));
  const backup = await newBackup();
  const hasHooks = async () => String(await storedHooks(scene.node, named("hooked.git"))).includes("custom_hooks/update");
  const restore = (...args: string[]) => ok("restore", "hooked.git", "--generation", String(generation), ...args);
  await ok("rm", "hooked.git", "--yes");
  expect(await restore()).toContain("the stored hooks are restored too");
  expect(await hasHooks()).toBe(true);

  await ok("rm", "hooked.git", "--yes");
  await ok("create", "hooked.git");
  await restore("--ref", "main");
  await restore("--ref", "main", "--from", backup);
  expect(await hasHooks()).toBe(false);
});

test("into a live repository, a restore asks before it deletes, --ref keeps the rest, and pruned objects are copied", async () => {
  const work = await publish("live.git");
  const refs = await refsOf("live.git");
  const backup = await newBackup();
  await scene.user.git(work, "commit", "-q", "--amend", "-m", "Rewritten");
  await push(work, "live.git", "+main", "main:later");
  await ok("gc", "live.git", "--now");
  const rewritten = await refsOf("live.git");

  const declined = await repo(["restore", "live.git", "--from", backup], { isTerminal: true, answer: "n" });
  expect(declined).toMatchObject({ code: 1, stdout: expect.stringMatching(/delete +refs\/heads\/later/) });
  expect(await refsOf("live.git")).toBe(rewritten);

  await ok("restore", "live.git", "--from", backup, "--ref", "main");
  expect((await refsOf("live.git")).replace(/.*refs\/heads\/later\n/, "")).toBe(refs);
  expect(await refsOf("live.git")).toContain("refs/heads/later");
  expect(await ok("fsck", "live.git")).toContain("is sound");

  // The second restore finds the packs that the first has copied.
  const packs = () => Object.keys(digestsBelow(storeDir)).filter((key) => key.endsWith(".pack")).length;
  const packsBefore = packs();
  expect(await repo(["restore", "live.git", "--from", backup], { isTerminal: true, answer: "y" })).toMatchObject({ code: 0 });
  expect([await refsOf("live.git"), packs()]).toEqual([refs, packsBefore]);
});

test("--as creates a repository, can be repeated after a failure or a success, and replaces no other", async () => {
  await publish("first.git", { "a.bin": "first" });
  await publish("other.git");
  // What was removed under the new name passes nothing on.
  await ok("create", "second.git");
  await ok("set", "second.git", "--protect", "stranger");
  await ok("rm", "second.git", "--yes");
  const backup = await newBackup();
  const failing = async (url: string, signal: AbortSignal) => {
    const real = await openStoreReader(url, { clock: systemClock, random: systemRandom, metrics: noMetrics }, signal);
    const read: typeof real.read = (key, ...rest) =>
      key.endsWith(".idx") ? Promise.reject(new CodedError("store_unavailable", "the backup's disk failed")) : real.read(key, ...rest);
    return { ...real, read };
  };
  const args = ["restore", "first.git", "--from", backup, "--as", "second.git"];

  expect(await repo(args, { deps: { openStoreReader: failing } })).toMatchObject({ code: 1, stderr: "gitaly: the backup's disk failed\n" });
  expect((await repo(["info", "second.git"])).code).toBe(1);
  const copies = () => Object.keys(digestsBelow(storeDir)).filter((key) => key.endsWith(digestOfBytes(Buffer.from("first")))).length;
  expect(copies()).toBe(2);
  await node.runTask("garbage_collection");
  expect(copies()).toBe(1);
  expect(JSON.parse(await ok(...args, "--json"))).toMatchObject({ relative_path: "second.git", creates_repository: true });
  expect(JSON.parse(await ok(...args, "--json"))).toMatchObject({ creates_repository: false, refs: [] });
  expect(readFileSync(join(await scene.clone(named("second.git")), "a.bin"), "utf8")).toBe("first");

  expect(JSON.parse(await ok("info", "second.git", "--json")).protected_branches).toEqual([]);
  expect(Object.keys(digestsBelow(storeDir)).filter((key) => key.endsWith("without-record"))).toEqual([]);

  // It has the same refs, but not the LFS object.
  await ok("create", "same-refs.git");
  await push(scene.path("work-first.git"), "same-refs.git", "--no-verify", "main");
  expect((await repo(args.with(-1, "same-refs.git"))).stderr).toContain("another repository has the new name");
  const others = await refsOf("other.git");
  expect(await repo(args.with(-1, "other.git"))).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("another repository has the new name"),
  });
  expect(await refsOf("other.git")).toBe(others);
});

test.each(["a Git object", "an LFS object"])("%s that was purged after the backup comes back only on request", async (kind) => {
  const path = kind === "a Git object" ? "leak.git" : "lfs-leak.git";
  const work = await publish(path, { "secret.txt": path, "secret.bin": `${path} secret` });
  const blob = (await scene.user.git(work, "rev-parse", "main:secret.txt")).trim();
  const backup = await newBackup();
  if (kind === "a Git object") {
    await scene.user.git(work, "rm", "-q", "secret.txt");
    await scene.user.git(work, "commit", "-q", "--amend", "-m", "Without the secret");
    await push(work, path, "+main");
  }
  await ok("purge", path, "--yes", ...(kind === "a Git object" ? [blob] : ["--lfs", digestOfBytes(Buffer.from(`${path} secret`))]));
  const files = () => Object.keys(digestsBelow(join(storeDir, "pools"))).filter((key) => /\/(p|files)\//.test(key));
  const before = files();

  for (const extra of [[], ["--dry-run"], ["--yes"], ["--ref", "main"], ["--as", `copy-${path}`]]) {
    const refused = await repo(["restore", path, "--from", backup, ...extra]);
    expect(refused).toMatchObject({ code: 1, stderr: expect.stringContaining("this backup may still have what was erased") });
  }
  expect(files()).toEqual(before);

  await ok("restore", path, "--from", await newBackup(), "--as", `clean-${path}`);
  await ok("restore", path, "--from", backup, "--include-purged");
  const clone = await scene.clone(named(path));
  expect(["secret.txt", "secret.bin"].map((name) => readFileSync(join(clone, name), "utf8"))).toEqual([path, `${path} secret`]);
});

test("a damaged or incomplete backup restores nothing, and the error says why", async () => {
  const content = Buffer.from("damaged LFS content");
  await publish("damaged.git", { "a.bin": content });
  const backup = await newBackup();
  const lfsKey = Object.keys(digestsBelow(backup)).find((key) => key.endsWith(digestOfBytes(content))) ?? "";
  const pool = lfsKey.split("/").slice(0, 2).join("/");
  const packKey = Object.keys(digestsBelow(backup)).find((key) => key.startsWith(pool) && key.endsWith(".pack")) ?? "";
  const errorOf = async (...args: string[]) => (await repo(["restore", ...args, "--from", backup, "--as", "never.git"])).stderr;
  const withFlipped = async (key: string) => {
    const bytes = readFileSync(join(backup, key));
    rmSync(join(backup, key));
    writeFileSync(
      join(backup, key),
      bytes.map((byte, at) => (at === 5 ? byte ^ 1 : byte)),
    );
    return await errorOf("damaged.git").finally(() => writeFileSync(join(backup, key), bytes));
  };

  expect(await withFlipped(lfsKey)).toContain("the backup has no intact copy of the LFS object");
  expect(await withFlipped(packKey)).toContain(`the backup has no intact copy of ${packKey}`);
  expect(await errorOf("absent.git")).toContain("the backup has no such repository");
  expect(await errorOf("damaged.git", "--generation", "99")).toContain("the backup ends at generation");
  rmSync(join(backup, packKey));
  expect(await errorOf("damaged.git")).toContain("the backup lacks files of generation");
  expect((await repo(["info", "never.git"])).code).toBe(1);
});

test("a restore does not fill the slot of a record that the store has lost", async () => {
  await publish("lost.git");
  const backup = await newBackup();
  const refs = await refsOf("lost.git");
  rmSync(join(storeDir, "repos", "p.lost%2egit"), { recursive: true });

  expect((await repo(["restore", "lost.git", "--from", backup])).stderr).toContain("first run gitaly repo fsck --repair --from");

  await ok("fsck", "lost.git", "--repair", "--from", backup);
  expect([await refsOf("lost.git"), await backUp(storeDir, backup)]).toEqual([refs, 0]);
});

test("a repair does not bring back purged objects with the records from before the purge", async () => {
  const work = await publish("gone.git");
  const backup = await newBackup();
  await scene.user.git(work, "commit", "-q", "--amend", "-m", "Rewritten");
  await push(work, "gone.git", "+main");
  await ok("purge", "gone.git", "--yes", (await scene.user.git(work, "rev-parse", "main@{1}")).trim());
  const records = join(storeDir, "repos", "p.gone%2egit");
  rmSync(records, { recursive: true });
  const { server } = await nodes.start("cold", { "object-storage": pathToFileURL(storeDir).href });
  await server.whenReady(neverAborted);

  const { code, stdout } = await repoCommand(server.info.grpc, ["fsck", "gone.git", "--repair", "--from", backup]);

  expect([code, stdout, existsSync(records)]).toEqual([1, expect.stringContaining("the backup may have what was purged since"), false]);
});

test.each([
  [["--as", "b.git", "--generation", "1"], "--as needs --from"],
  [["--include-purged", "--generation", "1"], "--include-purged needs --from"],
  [[], "give --generation, or --from"],
])("repo restore %j is a usage error", async (args, message) => {
  expect(await repo(["restore", "a.git", ...args])).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
});
