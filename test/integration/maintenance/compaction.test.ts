import { randomBytes } from "node:crypto";
import { createReadStream, existsSync } from "node:fs";
import { appendFile, readdir, rm, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { LocalPack } from "../../../src/refs/index.ts";
import type { StoredVersion } from "../../../src/repository/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { manyPacks } from "../../support/git/many-packs.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { boundMember, type ServicesNode, startServicesNode } from "../../support/grpc/services-node.ts";

let commits = 0;

let dir: Awaited<ReturnType<typeof tempDir>>;
let node: ServicesNode;
/** What the node has fetched from the store. */
let downloads: string[];
let work: string;
let clones = 0;

beforeEach(async () => {
  dir = await tempDir();
  downloads = [];
  node = await startServicesNode(dir.path, "n1", { storage: noteDownloads });
  work = join(dir.path, "work");
  return async () => {
    await node[Symbol.asyncDispose]();
    await dir[Symbol.asyncDispose]();
  };
});

function noteDownloads(storage: RepositoryStorage): RepositoryStorage {
  const fetchArtifact: RepositoryStorage["fetchArtifact"] = (generation, artifact, file, signal) => {
    downloads.push(artifact.name);
    return storage.fetchArtifact(generation, artifact, file, signal);
  };
  return new Proxy(storage, { get: (target, key) => (key === "fetchArtifact" ? fetchArtifact : boundMember(target, key)) });
}

async function create(objectFormat: "sha1" | "sha256" = "sha1"): Promise<void> {
  await node.storage.create("a.git", { objectFormat, head: "refs/heads/main" }, neverAborted);
  await git("init", "-q", "-b", "main", `--object-format=${objectFormat}`, work);
}

/** Pushes a commit that changes one line of a file. */
async function push(ref = "main", ...options: string[]): Promise<string> {
  await appendFile(join(work, "file"), `line ${++commits}\n`);
  await git("-C", work, "add", ".");
  await git("-C", work, "commit", "-q", "-m", "change", ...options);
  await git("-C", work, "push", "-q", "--force", `${node.url}/a.git`, `HEAD:refs/heads/${ref}`);
  return (await git("-C", work, "rev-parse", "HEAD")).trim();
}

/** Creates a ref as a client would that sends exactly these packs. */
async function publish(ref: string, newOid: string, packs: readonly LocalPack[]): Promise<void> {
  const base = (await node.storage.newest("a.git", neverAborted)) as Generation;
  const updates = [{ ref: `refs/heads/${ref}`, oldOid: "0".repeat(40), newOid }];
  await node.storage.publish({ path: "a.git", base, updates, atomic: false, packs, disconnected: async () => [] }, neverAborted);
}

async function clone(from = node): Promise<string> {
  const target = join(dir.path, `clone-${clones++}`);
  await git("clone", "-q", "--mirror", `${from.url}/a.git`, target);
  await git("-C", target, "fsck", "--full", "--strict");
  return await git("-C", target, "for-each-ref");
}

/** Whether a client that asks for a commit by its id gets it. */
async function isServed(oid: string): Promise<boolean> {
  const target = join(dir.path, `fetch-${clones++}`);
  await git("init", "-q", "--bare", target);
  return (await runGit(["-C", target, "fetch", "-q", `${node.url}/a.git`, oid])).code === 0;
}

const look = async () => (await node.upkeep.look("a.git", neverAborted)) as StoredVersion;
const repack = (prune: "never" | "large" | "always") => node.upkeep.repack("a.git", { prune }, neverAborted);

test.each(["sha1", "sha256"] as const)(
  "many packs of a %s repository become a base pack with a bitmap and one of topic branches, and nobody notices",
  async (objectFormat) => {
    await create(objectFormat);
    for (let i = 0; i < 6; i++) await push();
    await push("side");
    const before = await clone();
    expect((await look()).packs).toHaveLength(7);
    expect(await repack("never")).toMatchObject({ packs: [{ objectCount: 3 }, { hasBitmap: true, objectCount: 18 }] });
    expect(await clone()).toBe(before);
    await push();
    await using other = await startServicesNode(dir.path, "n2");
    expect(await clone(other)).toBe(await clone());
    expect(downloads).toEqual([]);
  },
);

test("on request, everything is packed at once, or the newest version is shown to those who watch for work", async () => {
  await create();
  for (let i = 0; i < 3; i++) await push();
  const seen: StoredVersion[] = [];
  using _watch = node.upkeep.onUse((version) => seen.push(version));
  const { generation } = await look();
  await node.upkeep.optimize("a.git", { all: false }, neverAborted);
  expect(seen).toMatchObject([{ relativePath: "a.git", generation }]);
  await node.upkeep.optimize("a.git", { all: true }, neverAborted);
  expect((await look()).packs).toMatchObject([{ hasBitmap: true }]);
});

test("some packs are merged without those that have the rest of the history", async () => {
  await create();
  for (let i = 0; i < 6; i++) await push();
  const { packs } = await look();
  const chosen = packs.slice(2, 5).map(({ id }) => id);
  const merged = await node.upkeep.mergePacks("a.git", chosen, neverAborted);
  expect(merged?.packs.map(({ id }) => packs.findIndex((pack) => pack.id === id))).toEqual([0, 1, -1, 5]);
  expect(await node.upkeep.mergePacks("a.git", chosen, neverAborted)).toBeUndefined();
  await clone();
  await push();
});

test("objects that no ref reaches are served by their id until they are pruned", async () => {
  await create();
  await push();
  const lost = await push();
  await push("main", "--amend");
  const packIds = (await look()).packs.map(({ id }) => id);
  expect((await node.upkeep.mergePacks("a.git", packIds, neverAborted))?.packs).toHaveLength(1);
  expect(await isServed(lost)).toBe(true);
  const kept = await repack("large");
  expect(kept?.packs.map(({ hasBitmap }) => hasBitmap)).toEqual([false, true]);
  expect(await isServed(lost)).toBe(true);
  expect((await repack("always"))?.packs).toHaveLength(1);
  expect(await isServed(lost)).toBe(false);
  await clone();
  await push();
});

test("a fork shares the packs of its source but for what no ref reaches, and a collection on demand prunes that", async () => {
  await create();
  await push();
  const lost = await push();
  await push("main", "--amend");
  await repack("never");
  const names = (path: string) => ({ storageName: "default", relativePath: path });
  const repositories = node.deps.repositories();
  await repositories.fork(names("a.git"), names("fork.git"), {}, neverAborted);
  const [source, fork] = await Promise.all(["a.git", "fork.git"].map((path) => node.storage.newest(path, neverAborted)));
  expect(source?.packs).toHaveLength(2);
  expect(fork?.packs).toEqual(source?.packs.slice(1));
  expect(await isServed(lost)).toBe(true);
  await repositories.generations?.collect(names("a.git"), { atOnce: true }, neverAborted);
  expect(await isServed(lost)).toBe(false);
  await repositories.generations?.collect(names("a.git"), { atOnce: true }, neverAborted);
  const history = await repositories.generations?.history(names("a.git"), undefined, 50, neverAborted);
  expect(history?.filter(({ kind }) => kind === "prune")).toHaveLength(1);
  await clone();
});

test.each([
  ["drops them although a ref has changed meanwhile", "new"],
  ["keeps them if a ref needs one of them again", "old"],
])("pruning objects that no ref reaches %s", async (_, value) => {
  await create();
  await push();
  const lost = await push();
  await push("main", "--amend");
  // The push lands while the packs are uploaded.
  let pushed = false;
  const upkeep = node.upkeepWith(async () => {
    if (pushed) return;
    pushed = true;
    if (value === "new") await push("side");
    else await publish("side", lost, []);
  });
  const result = await upkeep.repack("a.git", { prune: "always" }, neverAborted);
  expect(pushed).toBe(true);
  expect(result?.packs.map(({ hasBitmap }) => hasBitmap)).toEqual(value === "new" ? [true, false] : [false, true]);
  expect(await isServed(lost)).toBe(value === "old");
  await clone();
});

test("a repository whose last branch was deleted ends up without packs, and takes pushes again", async () => {
  await create();
  await push();
  const base = (await node.storage.newest("a.git", neverAborted)) as Generation;
  const updates = [{ ref: "refs/heads/main", oldOid: (await git("-C", work, "rev-parse", "HEAD")).trim(), newOid: "0".repeat(40) }];
  await node.storage.publish({ path: "a.git", base, updates, atomic: false, packs: [], disconnected: async () => [] }, neverAborted);
  expect(await repack("large")).toMatchObject({ isRepackPostponed: true, packs: [{ hasBitmap: false }] });
  expect((await repack("always"))?.packs).toEqual([]);
  expect(await repack("large")).toBeUndefined();
  await push();
  expect(await clone()).toContain("refs/heads/main");
});

/** Begins to store a child of `parent` that no ref reaches, as a squash does. The result finishes the write. */
async function beginToKeep(parent: string): Promise<() => Promise<string>> {
  const oid = (await git("-C", work, "commit-tree", "-p", parent, "-m", "squash", `${parent}^{tree}`)).trim();
  const name = await runGit(["-C", work, "pack-objects", "-q", join(dir.path, "kept")], { input: Buffer.from(`${oid}\n`) });
  const write = await node.deps.repositories().write({ storageName: "default", relativePath: "a.git" }, neverAborted);
  await write.base.describeObject(parent, {}, neverAborted);
  return async () => {
    await using _write = write;
    await write.keep(createReadStream(join(dir.path, `kept-${name.stdout.trim()}.pack`)), neverAborted);
    return oid;
  };
}

test("an automatic prune keeps the old objects that a commit reuses which is stored while it runs", async () => {
  await create();
  await push();
  await writeFile(join(work, "large"), randomBytes(11 << 20));
  const lost = await push();
  await git("-C", work, "reset", "-q", "--hard", "HEAD~1");
  await push();
  const [garbage] = (await repack("large"))?.packs ?? [];
  const { poolId } = (await node.storage.newest("a.git", neverAborted)) as Generation;
  await utimes(join(dir.path, "objects", "pools", poolId, "p", garbage?.id as string), 1, 1);
  let kept: string | undefined;
  const upkeep = node.upkeepWith(async () => {
    kept ??= await (await beginToKeep(lost))();
  });
  await upkeep.repack("a.git", { prune: "large" }, neverAborted);
  expect(await isServed(kept as string)).toBe(true);
});

test("a commit that no ref reaches is refused if a prune has meanwhile dropped what it reuses", async () => {
  await create();
  await push();
  const lost = await push();
  const tip = await push("main", "--amend");
  const [keepDangling, keepWhole] = [await beginToKeep(lost), await beginToKeep(tip)];
  await repack("always");
  await expect(keepDangling()).rejects.toMatchObject({ code: "conflict" });
  expect(await isServed(await keepWhole())).toBe(true);
});

test("a prune that pushes keep from dropping anything says so", async () => {
  await create();
  await push();
  const lost: string[] = [];
  for (let i = 0; i < 4; i++) {
    lost.push(await push());
    await push("main", "--amend");
  }
  // Each attempt uploads twice: the reachable objects, then the unreachable ones that the new ref needs.
  let uploads = 0;
  const upkeep = node.upkeepWith(async () => {
    if (uploads++ % 2 === 0) await publish(`side-${uploads}`, lost.shift() as string, []);
  });
  await expect(upkeep.prune("a.git", neverAborted)).rejects.toMatchObject({ code: "conflict", fields: { attempts: 3 } });
  expect(await isServed(lost[0] as string)).toBe(true);
});

test("packs that are pushed while everything is packed anew can be merged meanwhile", async () => {
  await create();
  await push();
  await push();
  let merged: StoredVersion | undefined;
  const upkeep = node.upkeepWith(async () => {
    if (merged) return;
    for (let i = 0; i < 3; i++) await push();
    const added = (await look()).packs.slice(2).map(({ id }) => id);
    merged = await node.upkeep.mergePacks("a.git", added, neverAborted);
  });
  const repacked = await upkeep.repack("a.git", { prune: "large" }, neverAborted);
  expect(merged?.packs).toHaveLength(3);
  expect(repacked?.packs.map(({ hasBitmap }) => hasBitmap)).toEqual([true, false]);
  await clone();
});

test("pushes and the compactions of two nodes at the same time lose nothing", async () => {
  await using other = await startServicesNode(dir.path, "n2");
  await create();
  await push();
  let pushing = true;
  const compact = async ({ upkeep }: ServicesNode) => {
    for (let round = 0; pushing; round++) {
      const ids = ((await upkeep.look("a.git", neverAborted)) as StoredVersion).packs.map(({ id }) => id);
      if (round % 2 === 0) await upkeep.repack("a.git", { prune: round % 4 === 0 ? "always" : "never" }, neverAborted);
      else if (ids.length > 2) await upkeep.mergePacks("a.git", ids.slice(1), neverAborted);
    }
  };
  const compacting = Promise.all([compact(node), compact(other)]);
  for (let i = 0; i < 12; i++) await push(i % 3 === 0 ? `side-${i}` : "main", ...(i % 4 === 3 ? ["--amend"] : []));
  pushing = false;
  await compacting;
  const refs = await clone();
  expect(refs.match(/side/g)).toHaveLength(4);
});

test("a repository with hundreds of packs is merged in steps", async () => {
  await create();
  const { packs, tip } = await manyPacks(join(dir.path, "many"), 300);
  await publish("main", tip, packs);
  const ids = (await look()).packs.map(({ id }) => id);
  expect((await node.upkeep.mergePacks("a.git", ids, neverAborted))?.packs.map(({ objectCount }) => objectCount)).toEqual([768, 132]);
  await clone();
});

test("a commit-graph is made for a larger repository, and stays right when pushes and prunes follow", async () => {
  await create();
  await manyPacks(join(dir.path, "many"), 700);
  await rm(work, { recursive: true });
  await git("clone", "-q", "--branch", "main", join(dir.path, "many"), work);
  await push();
  expect(await verifiedCommits()).toBe("");
  await repack("never");
  expect(await verifiedCommits()).toBe("701");
  await push();
  expect(await verifiedCommits()).toBe("702");
  await push("main", "--amend");
  await repack("always");
  expect(await verifiedCommits()).toBe("702");
  await git("-C", work, "reset", "-q", "--hard", "HEAD~700");
  await push();
  await repack("never");
  expect(await verifiedCommits()).toBe("");
});

/** Has git compare the commit-graph of the newest object directory on the node with its packs. "" if there is none. */
async function verifiedCommits(): Promise<string> {
  const tips = (await clone()).match(/^[0-9a-f]{40}/gm) ?? [];
  const objectDir = join(node.cacheDir, "objects", (await readdir(join(node.cacheDir, "objects"))).at(-1) as string);
  if (!existsSync(join(objectDir, "info", "commit-graph"))) return "";
  const env = { GIT_DIR: join(node.cacheDir, "snapshots", (await readdir(join(node.cacheDir, "snapshots"))).at(-1) as string) };
  const verified = await runGit(["commit-graph", "verify"], { env: { ...env, GIT_OBJECT_DIRECTORY: objectDir } });
  expect(verified).toMatchObject({ code: 0 });
  return (await runGit(["rev-list", "--count", ...tips], { env: { ...env, GIT_OBJECT_DIRECTORY: objectDir } })).stdout.trim();
}

test("the cache of a node that compacts holds each object about once", async () => {
  await create();
  for (let i = 0; i < 3; i++) await push();
  const names = async () => (await readdir(join(node.cacheDir, "artifacts"), { recursive: true })).filter((name) => name.endsWith(".pack"));
  expect(await names()).toHaveLength(3);
  await repack("never");
  await clone();
  expect(await names()).toHaveLength(1);
});
