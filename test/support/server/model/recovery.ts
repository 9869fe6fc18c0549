import { deepStrictEqual, match, ok, strictEqual } from "node:assert";
import { existsSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { neverAborted, systemClock, systemRandom } from "../../../../src/base/index.ts";
import { openObjectStore } from "../../../../src/objectstore/index.ts";
import { noMetrics } from "../../../../src/observability/index.ts";
import type { Generation } from "../../../../src/storage/index.ts";
import { artifactKey } from "../../../../src/storage/records/keys.ts";
import { backUp, repoCommand } from "../../cli/backup-cli.ts";
import { provenStorage } from "../../storage/scratch-storage.ts";
import { onLive, type Place } from "./place.ts";
import type { Refs } from "./plain-repository.ts";
import { checkRules } from "./rules.ts";
import { type Snapshot, stateOf } from "./world.ts";

/** One run of `gitaly repo restore`. */
interface Restore {
  readonly snapshot: Snapshot;
  /** Full names, of which those that neither side has are left out. None stands for all refs. */
  readonly names: readonly string[];
  readonly isDryRun?: boolean;
  /** The arguments that name the source. */
  readonly source: readonly string[];
  /** The LFS objects that the repository has afterwards if the restore creates it. */
  readonly lfs: ReadonlySet<string>;
  /** Matches the refusals that the model allows. */
  readonly refusals: readonly RegExp[];
}

interface ListedRef {
  readonly name: string;
  readonly change: string;
  readonly old: string | null;
  readonly new: string | null;
}

async function command({ world, nodeName }: Place, args: readonly string[]) {
  return await repoCommand((await world.nodes.get(nodeName)).node.server.info.grpc, [...args, "--json"]);
}

async function restore(place: Place, { snapshot, names: wanted, isDryRun, source, lfs, refusals }: Restore): Promise<boolean> {
  const { world, path, nodeName } = place;
  // After its retention, a generation without refs can still be restored, with or without the LFS objects, to which nothing points.
  if (snapshot.mayBeCollected && snapshot.refs.size === 0 && snapshot.life.lfs.size > 0) return false;
  const [current, last] = [world.lives.get(path), world.lastLives.get(path)];
  const before: Refs = current?.refs ?? new Map();
  const names = wanted.filter((name) => before.has(name) || snapshot.refs.has(name));
  if (names.length === 0 && wanted.length > 0) return false;
  const isRestored = ([name]: [string, string]) => names.length === 0 || names.includes(name);
  const after = new Map([...[...before].filter((ref) => !isRestored(ref)), ...[...snapshot.refs].filter(isRestored)]);

  const flags = [...names.flatMap((name) => ["--ref", name.replace(/^refs\/(heads\/)?/, "")]), ...(isDryRun ? ["--dry-run"] : [])];
  const { code, stdout, stderr } = await command(place, ["restore", ...source, ...flags]);
  if (code !== 0) {
    ok(
      refusals.some((refusal) => refusal.test(stderr)),
      `the restore was refused: ${stderr}`,
    );
    return true;
  }
  await checkList(JSON.parse(stdout).refs, before, after, snapshot);
  if (isDryRun) return true;

  const life = current ?? (await world.begin(path, new Map(), lfs));
  await life.plain.setRefs(after);
  for (const oid of snapshot.permitted) life.permitted.add(oid);
  for (const content of snapshot.lfs) life.lfs.add(content);
  for (const pattern of [...(last?.patterns ?? []), ...snapshot.patterns]) life.patterns.add(pattern);
  life.zone = last === snapshot.life ? last.zone : last?.zone || snapshot.zone;
  await checkRules(world, nodeName, path, life);
  await world.changed(path, life, await world.nodes.get(nodeName));
  return true;
}

async function checkList(listed: readonly ListedRef[], before: Refs, after: Refs, { life: { plain } }: Snapshot): Promise<void> {
  const refs = listed.filter(({ name }) => name !== "HEAD");
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter((name) => before.get(name) !== after.get(name));
  deepStrictEqual(
    refs.map((ref) => `${ref.name} ${ref.old} ${ref.new}`).sort(),
    changed.map((name) => `${name} ${before.get(name) ?? null} ${after.get(name) ?? null}`).sort(),
    "the restore lists other changes than the model",
  );
  for (const ref of refs.filter(({ name, change }) => /^(rewind|fast-forward)$/.test(change) && !name.startsWith("refs/tags/"))) {
    const { code } = await plain.run(["merge-base", "--is-ancestor", ref.old ?? "", ref.new ?? ""]);
    strictEqual(ref.change, code === 0 ? "fast-forward" : "rewind", `a move is misjudged: ${ref.name}`);
  }
}

/** Restores the state of `back` changes ago, or the oldest one. */
async function restoreEarlier(place: Place, back: number, names: readonly string[], isDryRun = false): Promise<boolean> {
  const { world, path } = place;
  const snapshots = world.snapshots.get(path) ?? [];
  const snapshot = snapshots[Math.max(0, snapshots.length - 1 - back)];
  if (!snapshot) return false;
  const current = world.lives.get(path);
  const refusals = [
    ...(snapshot.mayBeCollected ? [/no longer retained/] : []),
    ...(current && current !== snapshot.life && snapshot.life.lfs.size > 0 ? [/cannot take in the old one/] : []),
  ];
  const source = [path, "--generation", String(snapshot.generation)];
  return await restore(place, { snapshot, names, isDryRun, source, lfs: snapshot.life.lfs, refusals });
}

/** An operator's commands after an accident. */
export const recoveryOperations = {
  restore: (place: Place, back: number) => restoreEarlier(place, back, []),

  restoreRefs: (place: Place, back: number, names: string[]) => restoreEarlier(place, back, names),

  dryRun: (place: Place, back: number, names: string[]) => restoreEarlier(place, back, names, true),

  /** One pass of `store copy`. */
  backUp: async ({ world }: Place) => {
    if (world.snapshots.size === 0) return false;
    const dir = world.nodes.backupDir;
    strictEqual(await backUp(world.nodes.storeDir, dir), 0, "the copy found damage");
    const snapshots = new Map<string, Snapshot>();
    for (const [path, life] of world.lastLives) {
      const last = world.snapshots.get(path)?.at(-1) as Snapshot;
      snapshots.set(path, { ...last, ...stateOf(life), mayBeCollected: last.mayBeCollected && !world.lives.has(path) });
    }
    world.backup = { dir, snapshots };
    return true;
  },

  /** Restores the backup of the path to `target`, which may be the path itself. */
  restoreFromBackup: async (place: Place, target: string, names: string[]) => {
    const { world, path } = place;
    const snapshot = world.backup?.snapshots.get(path);
    const to = target || path;
    if (!world.backup || !snapshot || (to !== path && world.lives.has(to))) return false;
    const source = [path, "--from", world.backup.dir, "--as", to, ...(world.hasPurged ? ["--include-purged"] : [])];
    const refusals = snapshot.mayBeCollected ? [/the backup lacks files/] : [];
    return await restore({ ...place, path: to }, { snapshot, names, source, lfs: snapshot.lfs, refusals });
  },

  /** Loses a pack of the newest generation that the backup has, and the node's cache, and runs `repo fsck --repair --from`. */
  repairFromBackup: onLive(async (place, which: number) => {
    const { world, path, nodeName } = place;
    const { backup, nodes } = world;
    // A compaction may replace the pack, after which no repair looks at it.
    if (!backup || nodes.compacts) return false;
    const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
    await using store = await openObjectStore(pathToFileURL(nodes.storeDir).href, deps);
    await using storage = provenStorage(store);
    const { packs, poolId } = (await storage.newest(path, neverAborted)) as Generation;
    const keys = packs.map(({ pack }) => artifactKey(poolId, pack.name)).filter((key) => existsSync(join(backup.dir, key)));
    const key = keys[which % keys.length];
    if (key === undefined) return false;
    await rm(join(nodes.storeDir, key));
    await nodes.loseCache(nodeName);
    const { code, stdout, stderr } = await command(place, ["fsck", path, "--repair", "--from", backup.dir]);
    strictEqual(code, 0, `the repair failed: ${stdout}${stderr}`);
    match(stdout, /from the backup/, `the repair did not use the backup: ${stdout}`);
    return true;
  }),
};
