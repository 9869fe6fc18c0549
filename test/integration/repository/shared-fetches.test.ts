import { randomBytes } from "node:crypto";
import { readdir, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../src/base/index.ts";
import { encodePkt } from "../../../src/git/protocol/pkt-line.ts";
import { createMetrics } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { type ServicesNode, startServicesNode } from "../../support/grpc/services-node.ts";
import { SteppedTasks } from "../../support/tasks/step-tasks.ts";

const name = { storageName: "default", relativePath: "a.git" };
const megabytes = 3;
let dir: Awaited<ReturnType<typeof tempDir>>;
let node: ServicesNode;
let metrics: ReturnType<typeof createMetrics>;
let tasks: SteppedTasks;
let work: string;
let clones = 0;

beforeEach(async () => {
  dir = await tempDir();
  metrics = createMetrics();
  tasks = new SteppedTasks(systemClock);
  node = await startServicesNode(dir.path, "n1", { fetches: {}, metrics, tasks });
  work = join(dir.path, "work");
  await node.storage.create("a.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  await git("init", "-q", "-b", "main", work);
  await push("first");
  await push("second");
  return async () => {
    await node[Symbol.asyncDispose]();
    await dir[Symbol.asyncDispose]();
  };
});

/** Pushes a commit whose file is too large to be kept in memory. */
async function push(message: string, ...options: string[]): Promise<string> {
  await writeFile(join(work, "file"), randomBytes(megabytes * 1e6));
  await git("-C", work, "add", ".");
  await git("-C", work, "commit", "-q", "-m", message, ...options);
  await git("-C", work, "push", "-q", "--force", "--tags", `${node.url}/a.git`, "HEAD:refs/heads/main");
  return (await git("-C", work, "rev-parse", "HEAD")).trim();
}

/** Clones and checks every object. Returns the commits, newest first. */
async function clone(...options: string[]): Promise<string[]> {
  const target = join(dir.path, `clone-${clones++}`);
  await git("clone", "-q", "--bare", ...options, `${node.url}/a.git`, target);
  if (!options.includes("--filter=blob:none")) await git("-C", target, "fsck", "--full", "--strict");
  return (await git("-C", target, "log", "--format=%s")).trim().split("\n");
}

const count = async (answer: "computed" | "shared") =>
  Number(new RegExp(`^gitaly_cluster_fetches_total\\{answer="${answer}"\\} (\\d+)`, "m").exec(await metrics.expose())?.[1] ?? 0);

const kept = async (place: "memory" | "disk") =>
  Number(new RegExp(`^gitaly_cluster_kept_answer_bytes\\{place="${place}"\\} (\\d+)`, "m").exec(await metrics.expose())?.[1]);

test.each([
  [[], ["second", "first"]],
  [["--depth", "1"], ["second"]],
  [["--filter=blob:none"], ["second", "first"]],
])("clones with the options %j at the same moment, and one later, share a single run of git", async (options, commits) => {
  const together = await Promise.all(Array.from({ length: 6 }, () => clone(...options)));
  expect([...together, await clone(...options)]).toEqual(Array.from({ length: 7 }, () => commits));
  expect([await count("computed"), await count("shared")]).toEqual([1, 6]);
  const isLarge = !options.includes("--filter=blob:none");
  await tasks.idle();
  expect((await kept("disk")) > megabytes * 1e6).toBe(isLarge);
  expect(await kept("memory")).toBeLessThan(1e5);
});

test("a clone has what was pushed before it, also after a force push, a new tag and a compaction", async () => {
  expect(await clone()).toEqual(["second", "first"]);
  const lost = await push("third");
  expect(await clone()).toEqual(["third", "second", "first"]);
  await push("other", "--amend");
  expect(await clone()).toEqual(["other", "second", "first"]);
  await git("-C", work, "tag", "v1", "HEAD~1");
  await git("-C", work, "push", "-q", "--tags", `${node.url}/a.git`);
  expect(await clone("--branch", "v1")).toEqual(["second", "first"]);
  await node.upkeep.repack("a.git", { prune: "never" }, neverAborted);
  expect(await clone()).toEqual(["other", "second", "first"]);

  const fetchLost = async () => {
    const target = join(dir.path, `fetch-${clones++}`);
    await git("init", "-q", "--bare", target);
    return (await runGit(["-C", target, "fetch", "-q", `${node.url}/a.git`, lost])).code;
  };
  expect([await fetchLost(), await fetchLost()]).toEqual([0, 0]);
  await node.upkeep.repack("a.git", { prune: "always" }, neverAborted);
  expect(await fetchLost()).not.toBe(0);
  expect(await clone()).toEqual(["other", "second", "first"]);
});

test("a single-branch clone gets an annotated tag that was moved since the last one", async () => {
  const clonedTag = async () => {
    await clone("--single-branch");
    return await git("-C", join(dir.path, `clone-${clones - 1}`), "rev-parse", "v1");
  };
  for (const target of ["HEAD~1", "HEAD"]) {
    await git("-C", work, "tag", "-f", "-m", "release", "v1", target);
    await git("-C", work, "push", "-q", "--force", `${node.url}/a.git`, "v1");
    expect(await clonedTag()).toBe(await git("-C", work, "rev-parse", "v1"));
  }
});

test("git sees the refs that a fetch depends on: the tags to include them, and the branches to deepen a history", async () => {
  await git("-C", work, "tag", "-m", "release", "v1");
  await git("-C", work, "push", "-q", `${node.url}/a.git`, "v1");
  const packed = async (...options: string[]) => {
    await clone("--single-branch", ...options);
    return await git("-C", join(dir.path, `clone-${clones - 1}`), "cat-file", "--batch-all-objects", "--batch-check=%(objecttype)");
  };
  expect(await packed()).toContain("tag");
  // Without the tag in the first pack, the client would have fetched again.
  expect(await count("computed")).toBe(1);
  await git("-C", work, "push", "-q", `${node.url}/a.git`, ":v1");
  await packed("--depth=1");
  const shallow = join(dir.path, `clone-${clones - 1}`);
  await git("-C", shallow, "fetch", "-q", "--deepen=1", "origin", "main");
  expect(await git("-C", shallow, "log", "--format=%s")).toBe("second\nfirst\n");
});

/** The answer to a clone of everything, as a client reads it piece by piece. */
async function ask(signal = neverAborted): Promise<AsyncIterator<Uint8Array>> {
  const oid = (await git("-C", work, "rev-parse", "HEAD")).trim();
  const lines = [encodePkt("command=fetch"), Buffer.from("0001"), encodePkt(`want ${oid}\n`), encodePkt("done\n"), Buffer.from("0000")];
  const body = async function* () {
    yield Buffer.concat(lines);
  };
  return (await node.smartHttp.uploadPack({ name, gitProtocol: "version=2", signal }, body()))[Symbol.asyncIterator]();
}

async function sizeOfRest(answer: AsyncIterator<Uint8Array>): Promise<number> {
  let sizeBytes = 0;
  for (let next = await answer.next(); !next.done; next = await answer.next()) sizeBytes += next.value.length;
  return sizeBytes;
}

test("others read on when the client that asked first leaves, and git ends when all have left", async () => {
  const controller = new AbortController();
  const [first, second] = [await ask(controller.signal), await ask()];
  const heard = await Promise.all([first.next(), second.next()]);
  controller.abort(new Error("gone"));
  expect(await sizeOfRest(second)).toBeGreaterThan(2 * megabytes * 1e6 - (heard[1].value as Uint8Array).length);
  expect(await count("computed")).toBe(1);

  await push("third");
  const last = await ask();
  await last.next();
  await last.return?.();
  expect(await clone()).toEqual(["third", "second", "first"]);
  expect(await count("computed")).toBe(3);
});

test("clients that wait for the same answer all get it although git finds a damaged file", async () => {
  const packs = join(node.cacheDir, "artifacts");
  await push("third");
  // Afterwards the cache has all files.
  await clone("--depth", "1");
  const files = (await readdir(packs, { recursive: true })).filter((file) => file.endsWith(".idx"));
  expect(files.length).toBeGreaterThan(0);
  for (const file of files) await truncate(join(packs, file), (await stat(join(packs, file))).size - 1);
  expect(await Promise.all([clone(), clone(), clone()])).toEqual(Array.from({ length: 3 }, () => ["third", "second", "first"]));
});

test("answers that do not fit into their disk space reach those who read them already, and are not kept", async () => {
  await node[Symbol.asyncDispose]();
  metrics = createMetrics();
  node = await startServicesNode(dir.path, "n2", { fetches: { maxDiskBytes: 1e6 }, metrics, tasks });
  expect(await Promise.all([clone(), clone(), clone()])).toEqual(Array.from({ length: 3 }, () => ["second", "first"]));
  const before = await count("computed");
  await clone();
  expect(await count("computed")).toBe(before + 1);
  await tasks.idle();
  expect((await kept("disk")) + (await kept("memory"))).toBeLessThan(1e5);
});
