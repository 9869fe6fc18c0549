import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { CodedError, neverAborted, packageRoot, systemClock, systemRandom, unknownCaller } from "../../../src/base/index.ts";
import { openClient } from "../../../src/cli/open-client.ts";
import { RevokedTokens } from "../../../src/cluster/revoked-tokens.ts";
import type { OutboxEntry } from "../../../src/hooks/index.ts";
import { clusterIdKey, type ObjectStore } from "../../../src/objectstore/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import { Attachments } from "../../../src/repository/clustered/attachments/attachments.ts";
import { StoredOutbox } from "../../../src/repository/clustered/attachments/stored-outbox.ts";
import { artifactsOf, attachmentKey, formatOf, type Generation } from "../../../src/storage/index.ts";
import * as storeKeys from "../../../src/storage/records/keys.ts";
import { readOrCreateUrlSecret } from "../../../src/storage/records/recorded-id.ts";
import { readAll } from "../../support/base/read-all.ts";
import { noJitter } from "../../support/base/sim-random.ts";
import { runFakeCli } from "../../support/cli/fake-cli.ts";
import { sized, testSeed } from "../../support/project/soak.ts";
import { type Damage, damage, damages, type KeyKind, keyKinds, kindOf } from "../../support/storage/damage/key-kinds.ts";
import { collect, type DamageNode, DamageScene, keysOf, named, newestOf, type Reads } from "../../support/storage/damage/scene.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage } from "../../support/storage/scratch-storage.ts";

interface Outcome {
  /** The reads that fail on a node without any state. All others must return what they return without the damage. */
  readonly fails: readonly (keyof Reads)[];
  /** What `repo fsck --repair` does on a node that has read the repository. */
  readonly fsck: "nothing" | "repaired" | "reported";
}

type Row = Record<Damage, Outcome> & { readonly kind: KeyKind; readonly key?: () => string };

const harmless: Outcome = { fails: [], fsck: "nothing" };
const repaired = (...fails: (keyof Reads)[]): Outcome => ({ fails, fsck: "repaired" });
const reported = (...fails: (keyof Reads)[]): Outcome => ({ fails, fsck: "reported" });
const always = (kind: KeyKind, outcome: Outcome): Row => ({ kind, delete: outcome, truncate: outcome, flip: outcome });
const slotOf = (n: number) => storeKeys.slotKey(storeKeys.encodeRepositoryPath("a.git"), n);

const table: Record<string, Row> = {
  // A node without state cannot see that the newest record was deleted: see the branch in the test.
  "the newest record": { ...always("record", repaired("clone", "lfs", "locks")), delete: repaired(), key: () => slotOf(source.n) },
  "an older record": { ...always("record", repaired()), key: () => slotOf(source.n - 1) },
  "a pack": always("pack", repaired("clone")),
  "an index": always("idx", repaired("clone")),
  "a reverse index": always("rev", repaired("clone")),
  "a bitmap": always("bitmap", repaired("clone")),
  "a commit-graph": always("graph", repaired("clone")),
  "a ref table": always("refs", repaired("clone")),
  "a marker": { ...always("marker", harmless), delete: repaired(), key: () => keyOf("marker", source.repoId) },
  "a fork's first marker": { ...always("marker", harmless), delete: repaired(), key: () => keyOf("marker", fork.repoId) },
  "a fork's second marker": { ...always("fork marker", harmless), delete: repaired() },
  "a tombstone": always("tombstone", harmless),
  "a purge time": always("purge time", harmless),
  "the mark of the marker check": always("markers-checked", harmless),
  "an LFS object": always("LFS object", reported("lfs", "fork's lfs")),
  // Without its receipt, an object looks like an interrupted upload, which forks do not inherit.
  "an LFS receipt": { ...always("LFS receipt", harmless), delete: { fails: ["fork's lfs"], fsck: "nothing" } },
  "an LFS fork record": always("LFS fork record", harmless),
  "a fork's LFS inheritance": always("LFS inheritance", repaired("fork's lfs")),
  "the LFS locks": { ...always("LFS locks", repaired("locks")), delete: harmless },
  "an unfinished LFS upload": always("LFS upload", harmless),
};
/** Neither git nor git-lfs reads these. Each has a test of its own. */
const otherKinds: readonly KeyKind[] = [
  "attachment",
  "restore without record",
  "cluster-id",
  "url-secret",
  "copy state",
  "notice",
  "revoked token",
  "lease flag",
  "change mark",
  "checkpoint",
  "address record",
];

let scene: DamageScene;
let intact: Reads;
let keys: string[];
let source: Generation;
let fork: Generation;

beforeAll(async () => {
  scene = await DamageScene.create();
  const { dir, store } = await scene.copyStore();
  await using node = await scene.start(dir, "cold");
  [intact, keys, source, fork] = [await scene.read(node), await keysOf(store), await newestOf(store), await newestOf(store, "fork.git")];
  expect(Object.values(intact).filter((read) => read.startsWith("error"))).toEqual([]);
});
afterAll(() => scene[Symbol.asyncDispose]());

test("a node's writes leave change marks that name the pool and the repository", () => {
  for (const { poolId, path } of [source, fork]) {
    const suffix = `.${storeKeys.encodeRepositoryPath(path)}`;
    expect(keys.filter((key) => key.startsWith(`changed/${poolId}.`) && key.endsWith(suffix))).not.toEqual([]);
  }
});

/** The first key of a kind that contains `repoId`. Of the artifacts, only those count that `a.git` had before its last push. */
function keyOf(kind: KeyKind, repoId = ""): string {
  const older = artifactsOf({ ...source, packs: source.packs.slice(0, -1) }).map(({ name }) => storeKeys.artifactKey(source.poolId, name));
  return [...older, ...keys].find((key) => kindOf(key) === kind && key.includes(repoId)) as string;
}

async function fsck(node: DamageNode, repair: boolean, paths = ["a.git", "fork.git"]) {
  const found = { problems: [] as string[], repairs: [] as string[] };
  for (const path of paths) {
    const { problems, repairs } = await node.client.cluster.checkRepository({ ...named(path), content: true, repair });
    found.problems.push(...problems);
    found.repairs.push(...repairs);
  }
  return found;
}

test("the table covers every kind of key", () => {
  const covered = new Set([...Object.values(table).map(({ kind }) => kind), ...otherKinds]);
  expect(covered).toEqual(new Set(Object.keys(keyKinds)));
  expect(keys.map(kindOf).filter((kind) => !(kind in keyKinds))).toEqual([]);
  // A new name here is a new kind of key: add it to `keyKinds`, to the scene and to the table.
  const dir = join(packageRoot, "src", "storage");
  const builders = readdirSync(dir, { recursive: true, encoding: "utf8" })
    .filter((file) => /keys?\.ts$/.test(file))
    .flatMap((file) => readFileSync(join(dir, file), "utf8").match(/(?<=^export (?:const|function) )\w+(?:Key|Prefix)\b/gm) ?? [])
    .filter((name) => !/^parse|Of[A-Z]/.test(name));
  expect(builders.sort().join(" ")).toBe(
    "acceptedKey artifactKey artifactsPrefix attachmentKey attachmentsPrefix changeMarksPrefix checkpointsPrefix contentsPrefix " +
      "copyStatePrefix forkMarkersPrefix forksPrefix generationsPrefix incarnationPrefix inheritanceKey leaseFlagKey leasesPrefix " +
      "lfsLocksPrefix lfsObjectKey lfsPrefix lfsUploadsPrefix markersCheckedKey markersPrefix outboxPrefix poolsPrefix " +
      "purgeTimesPrefix repositoriesPrefix revokedTokensPrefix slotKey tombstonesPrefix urlSecretKey withoutRecordKey",
  );
});

/** Each case starts two nodes. CI tries all damages on the newest record, and on each other key the one that the seed selects. */
function damagesFor(row: Row, index: number): readonly Damage[] {
  const one = damages.filter((_, at) => at === (testSeed() + index) % damages.length);
  return sized({ ci: row === table["the newest record"] ? damages : one, soak: damages });
}

describe.each(Object.entries(table).map(([name, row], index) => [name, row, index] as const))("%s", (_, row, index) => {
  test.each(damagesFor(row, index))("%s", async (how) => {
    const expected = row[how];
    const key = row.key?.() ?? keyOf(row.kind);
    const { dir, store } = await scene.copyStore();
    await using warm = await scene.start(dir, "warm");
    await damage(store, key, how);
    await using cold = await scene.start(dir, "cold");
    const isNewestRecord = key === slotOf(source.n);
    const isInvisible = isNewestRecord && how === "delete";
    const node = isInvisible ? warm : cold;
    // No node has a copy of the locks, so the repair releases them. Their deletion looks the same.
    const recovered = row.kind === "LFS locks" ? { ...intact, locks: '{"locks":[]}\n' } : intact;

    const reads = await scene.read(node);
    const failures = Object.fromEntries(expected.fails.map((read) => [read, expect.stringMatching(/^error: /)]));
    expect(reads).toEqual({ ...recovered, ...failures });
    if (expected.fails.includes("clone")) expect(reads.clone).toContain("gitaly repo fsck --repair");

    const isFound = (await fsck(warm, false)).problems.length > 0;

    // After a push, the warm node would no longer have the lost record.
    const pushed = !isInvisible && (await scene.push(node));
    const collecting = isInvisible ? warm.client.cluster.collectGarbage(named("a.git")) : collect(store, 0);
    await collecting.catch((error: unknown) => expect(CodedError.is(error, "corrupt")).toBe(true));
    expect(await keysOf(store)).toEqual(expect.arrayContaining(keys.filter((other) => other !== key)));

    const { problems } = await fsck(warm, true);
    expect(problems.length > 0 ? "reported" : isFound ? "repaired" : "nothing", problems.join("\n")).toBe(expected.fsck);
    // The fork inherits the object.
    if (expected.fsck === "reported") expect(problems).toHaveLength(2);
    const { refs } = await provenStorage(store).refTable(await newestOf(store), neverAborted);
    expect(refs.get("refs/heads/pushed") !== undefined).toBe(pushed);
    if (expected.fsck !== "repaired") return;
    expect(await fsck(cold, false)).toEqual({ problems: [], repairs: [] });
    const healed = await scene.read(cold);
    expect({ ...healed, clone: healed.clone.replace(/^.* refs\/heads\/pushed\n/m, "") }).toEqual(recovered);
  });
});

describe.each(damages)("other keys: %s", (how) => {
  test("a running node does not need the cluster's id, and no node joins it with another one", async () => {
    const { dir, store } = await scene.copyStore();
    await using node = await scene.start(dir, "cold");
    await damage(store, clusterIdKey, how);
    expect(await scene.read(node)).toEqual(intact);
    // Without any id, a node waits for the store to come back.
    if (how === "delete") return;
    await expect(scene.start(dir, "cold", { "join-addr": `http://${node.grpc}` })).rejects.toMatchObject({
      code: expect.stringMatching(/^(corrupt|cluster_mismatch)$/),
    });
  });

  test("the URL secret is refused or replaced by another one", async () => {
    const store = new MemoryObjectStore();
    const secret = await readOrCreateUrlSecret(store, systemRandom, neverAborted);
    await damage(store, storeKeys.urlSecretKey, how);
    const read = await readOrCreateUrlSecret(store, systemRandom, neverAborted).catch((error: CodedError) => error.code);
    expect(read).toMatch(/^(corrupt|[0-9a-f]{32})$/);
    expect(read).not.toBe(secret);
  });

  test("a revocation holds on a node that has read it, which writes it again for a new node", async () => {
    const store = new MemoryObjectStore();
    const deps = { store, clock: systemClock, logger: silentLogger, view: expect.unreachable, recordFormat: () => formatOf.protection };
    const start = () => new RevokedTokens({ acceptsTokens: true }, { ...deps, random: noJitter });
    const [warm, cold, digest] = [start(), start(), "a".repeat(64)];
    await warm.add(digest, Date.UTC(2100, 0), neverAborted);
    await damage(store, (await keysOf(store))[0] as string, how);
    await warm.refresh(neverAborted);
    await cold.refresh(neverAborted);
    expect([warm.has(digest), cold.has(digest)]).toEqual([true, true]);
  });

  test("an attachment is not read with other content", async () => {
    const store = new MemoryObjectStore();
    const attachments = new Attachments({ store, storage: provenStorage(store) });
    await attachments.put(source, "custom-hooks", { script: "x".repeat(1000) }, neverAborted);
    await damage(store, (await keysOf(store))[0] as string, how);
    const read = await attachments.get(source, "custom-hooks", neverAborted).catch((error: CodedError) => error.code);
    expect(read).toBe(how === "delete" ? undefined : "corrupt");
  });

  test("a hook notice is not delivered with other content", async () => {
    const store: ObjectStore = new MemoryObjectStore();
    const cluster = { self: "n1", nodes: () => new Map(), isMine: () => true };
    const notices = new StoredOutbox({ store, storage: provenStorage(store), clock: systemClock, cluster });
    const notice: OutboxEntry = {
      ...{ id: "1", node: "n1", base: 1, writtenAtMs: 0, listeners: [], moved: true, caller: unknownCaller, commands: [] },
      ...{ pushOptions: ["x".repeat(1000)], repository: named("a.git").repository },
    };
    const left = async () => await Promise.all((await readAll(notices.pending(neverAborted))).map(({ read }) => read(neverAborted)));
    await notices.put(notice, neverAborted);
    expect(await left()).toEqual([notice]);
    await damage(store, (await keysOf(store))[0] as string, how);
    expect(await left().catch((error) => error.code)).toEqual(how === "delete" ? [] : "corrupt");
  });
});

describe("without a copy on the node that was asked", () => {
  test("a repair gets the newest record, a pack and a ref table from another node", async () => {
    const { dir, store } = await scene.copyStore();
    await using warm = await scene.start(dir, "warm", {}, "holder");
    // Before the other node joins, since it would prefetch them.
    for (const key of [slotOf(source.n), keyOf("pack"), keyOf("refs")]) await damage(store, key, "delete");
    await using asked = await scene.start(dir, "cold", { "join-addr": `http://${warm.grpc}` });
    await expect.poll(async () => (await asked.client.cluster.listMembers({})).members.length).toBe(2);
    expect((await fsck(asked, false, ["a.git"])).problems).toHaveLength(3);
    expect(warm.onlyCopies()).toBe(2);
    const uploaded = expect.stringContaining("node holder has a copy: uploaded");
    expect(await fsck(asked, true, ["a.git"])).toEqual({ problems: [], repairs: [uploaded, uploaded, uploaded] });
    expect(await newestOf(store)).toEqual(source);
    expect(warm.onlyCopies()).toBe(0);
  });

  test("a repair computes an index again, and drops the files that only speed up reads", async () => {
    const { dir, store } = await scene.copyStore();
    for (const kind of ["idx", "rev", "bitmap", "graph"] as const) await damage(store, keyOf(kind), "flip");
    await using cold = await scene.start(dir, "cold");
    expect((await fsck(cold, true)).problems).toEqual([]);
    expect(await scene.read(cold)).toEqual(intact);
  });

  test.each(["record", "pack"])("a restore gets past a newest generation that lost its %s", async (lost) => {
    const { dir, store } = await scene.copyStore();
    const key = lost === "record" ? slotOf(source.n) : storeKeys.artifactKey(source.poolId, source.packs.at(-1)?.pack.name as string);
    await damage(store, key, "flip");
    await using cold = await scene.start(dir, "cold");
    await expect(cold.client.commit.findCommit({ ...named("a.git"), revision: Buffer.from("main") })).rejects.toMatchObject({
      code: "corrupt",
      message: expect.stringContaining("gitaly repo fsck --repair"),
    });
    expect((await scene.read(cold)).clone).toContain("gitaly repo fsck --repair");
    expect(await cold.metrics()).toMatch(/http_requests_total\{.*status="500"/);
    const api = await fetch(cold.url("a.git/-/api/raw/main/first"));
    expect([api.status, await api.text()]).toEqual([500, expect.stringContaining("gitaly repo fsck --repair")]);
    expect((await fsck(cold, true, ["a.git"])).problems).toEqual([expect.stringContaining("restore")]);
    await cold.client.cluster.restoreRepository({ ...named("a.git"), generation: source.n - 1 });
    expect(await fsck(cold, false)).toEqual({ problems: [], repairs: [] });
    expect(await scene.read(cold)).toEqual({ ...intact, clone: expect.stringContaining("refs/heads/main") });
    expect(await scene.push(cold)).toBe(true);
  });
});

test("a collection leaves the slot of a lost record to the node that has it, and a check fails while that node is down", async () => {
  const { dir, store } = await scene.copyStore();
  await using warm = await scene.start(dir, "warm", {}, "witness");
  await damage(store, slotOf(source.n), "delete");
  await using other = await scene.start(dir, "cold", { "join-addr": `http://${warm.grpc}` });
  await expect.poll(async () => (await other.client.cluster.listMembers({})).members.length).toBe(2);
  await expect(other.client.cluster.collectGarbage({ ...named("fork.git"), atOnce: true })).rejects.toMatchObject({
    message: expect.stringContaining("the store lost a record that another node has read"),
  });
  expect(await keysOf(store)).not.toContain(slotOf(source.n));
  await warm[Symbol.asyncDispose]();
  expect((await fsck(other, false, ["a.git"])).problems).toEqual([expect.stringContaining("node witness could not be searched")]);
});

test("repo fsck --all finds a damaged attachment, and a damaged repository that the catalog lacks", async () => {
  const { dir, store } = await scene.copyStore();
  await damage(store, slotOf(source.n), "flip");
  await store.put(attachmentKey(fork, "custom-hooks"), Buffer.from("1 x\n{}"), neverAborted);
  await using cold = await scene.start(dir, "cold");
  const { code, stdout } = await runFakeCli(`repo fsck --all --json --addr http://${cold.grpc}`, { deps: { connect: openClient } });
  expect([code, JSON.parse(stdout).toSorted((a: { relative_path: string }) => (a.relative_path === "a.git" ? -1 : 1))]).toMatchObject([
    1,
    [
      { relative_path: "a.git", problems: [expect.stringContaining("is damaged")] },
      { relative_path: "fork.git", problems: [expect.stringContaining("SetCustomHooks")] },
    ],
  ]);
});

test("a collection names the fork whose damage stops it", async () => {
  const { dir, store } = await scene.copyStore();
  const key = storeKeys.slotKey(storeKeys.encodeRepositoryPath("fork.git"), fork.n);
  await damage(store, key, "flip");
  await using cold = await scene.start(dir, "cold");
  await expect(cold.client.cluster.collectGarbage(named("a.git"))).rejects.toMatchObject({ message: expect.stringContaining(key) });
});
