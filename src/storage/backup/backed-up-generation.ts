import { CodedError, type Fields } from "../../base/index.ts";
import { inBatches, type ListedObject } from "../../objectstore/index.ts";
import type { RefStack } from "../../refs/index.ts";
import { artifactDamage, lacksPackFiles } from "../artifacts/check-artifact.ts";
import { type HeldRefs, RefTables } from "../artifacts/ref-tables.ts";
import { readInheritance } from "../lfs/inheritance.ts";
import { lfsObjectKey, type PoolIncarnation } from "../lfs/lfs-keys.ts";
import { LfsObjects } from "../lfs/lfs-objects.ts";
import { type LfsListing, listLfsObjects, listReadableLfsObjects } from "../lfs/list-lfs-objects.ts";
import { ifDamaged } from "../records/damage-error.ts";
import { type Artifact, digestOfBytes, type Generation } from "../records/generation.ts";
import { maxSlotBytes } from "../records/generation-codec.ts";
import { artifactKey, encodeRepositoryPath, slotKey } from "../records/keys.ts";
import { type Backup, maxBufferedBytes } from "./backup.ts";

/** How far back from a removal the last live generation is searched. */
const maxRemovals = 100;

/** An LFS object in the backup. */
interface LfsCopy extends ListedObject {
  readonly oid: string;
}

/** One generation of a repository in a backup, with all that a restore takes from there. */
export class BackedUpGeneration implements Disposable {
  readonly generation: Generation;
  readonly #backup: Backup;
  readonly #refTables: RefTables;
  readonly #refs: HeldRefs;
  readonly #lfs: LfsListing;

  private constructor(generation: Generation, backup: Backup, refTables: RefTables, refs: HeldRefs, lfs: LfsListing) {
    this.generation = generation;
    this.#backup = backup;
    this.#refTables = refTables;
    this.#refs = refs;
    this.#lfs = lfs;
  }

  /**
   * Opens generation `n`, or else the last one before any removal. Errors: `repository_not_found`; `not_found` if the backup lacks the
   * generation or one of its files; `invalid_argument` if it is a removal; `corrupt`.
   */
  static async open(backup: Backup, path: string, n: number | undefined, signal: AbortSignal): Promise<BackedUpGeneration> {
    const generation = await findGeneration(backup, path, n, signal);
    await checkComplete(backup, generation, signal);
    const ancestors = await readInheritance(backup.store, generation, signal).catch(blameBackup);
    const lfs = await listLfsObjects(generation, ancestors, backup.store, signal);
    for (const [oid, key] of lfs.receipts) if (!lfs.contents.has(oid)) throw damagedLfsObject(oid, key);
    const refTables = new RefTables({ refTableCacheBytes: 1 }, { ...backup.cluster, store: backup.store });
    return new BackedUpGeneration(generation, backup, refTables, await refTables.hold(generation, signal).catch(blameBackup), lfs);
  }

  /** Without the symbolic refs. */
  get refs(): RefStack {
    return this.#refs.stack;
  }

  /** Whether the cluster's store has the same record. */
  async isInStore(signal: AbortSignal): Promise<boolean> {
    const { path, n, digest } = this.generation;
    const bytes = await this.#backup.cluster.store.get(slotKey(encodeRepositoryPath(path), n), maxSlotBytes, signal);
    return bytes !== undefined && digestOfBytes(bytes) === digest;
  }

  /** Writes an artifact to a file. Errors: `corrupt`. */
  async download(artifact: Artifact, file: string, signal: AbortSignal): Promise<void> {
    if (await this.#backup.download(this.generation, artifact, file, signal)) return;
    throw damagedInBackup({ key: artifactKey(this.generation.poolId, artifact.name) });
  }

  /** The own and inherited LFS objects that a repository of the cluster cannot read. */
  async lfsObjectsMissingIn(incarnation: PoolIncarnation, signal: AbortSignal): Promise<readonly LfsCopy[]> {
    if (this.#lfs.contents.size === 0) return [];
    const { contents, receipts } = await listReadableLfsObjects(incarnation, this.#backup.cluster.store, signal);
    const isPresent = ({ oid, sizeBytes }: LfsCopy) => receipts.has(oid) && contents.get(oid)?.sizeBytes === sizeBytes;
    return [...this.#lfs.contents].map(([oid, object]) => ({ ...object, oid })).filter((object) => !isPresent(object));
  }

  /** Makes them the repository's own. Errors: `corrupt`. */
  async copyLfsObjects(objects: readonly LfsCopy[], incarnation: PoolIncarnation, signal: AbortSignal): Promise<void> {
    const backup = this.#backup;
    const lfs = new LfsObjects(backup.cluster);
    const copy = async ({ key, oid }: LfsCopy) => {
      if (!(await backup.copy({ key, sha256: oid }, lfsObjectKey(incarnation, oid), signal))) throw damagedLfsObject(oid, key);
      await lfs.accept(incarnation, oid, signal);
    };
    backup.expect(objects.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0));
    const isSmall = ({ sizeBytes }: LfsCopy) => sizeBytes <= maxBufferedBytes;
    await inBatches(objects.filter(isSmall), copy);
    // Each takes disk space on its way.
    for (const object of objects) if (!isSmall(object)) await copy(object);
  }

  [Symbol.dispose](): void {
    this.#refs[Symbol.dispose]();
    this.#refTables[Symbol.dispose]();
  }
}

async function findGeneration(backup: Backup, path: string, wanted: number | undefined, signal: AbortSignal): Promise<Generation> {
  const newest = await backup.newestNumber(path, signal);
  if (newest === 0) throw new CodedError("repository_not_found", "the backup has no such repository", { relativePath: path });
  if (wanted !== undefined && wanted > newest)
    throw new CodedError("not_found", `the backup ends at generation ${newest}`, { relativePath: path });
  for (let n = wanted ?? newest; n > 0 && n > (wanted ?? newest) - maxRemovals; n--) {
    const generation = (await backup.record(path, n, signal))?.generation;
    if (!generation) throw new CodedError("corrupt", `generation ${n} is damaged or lost in the backup; choose another with --generation`);
    if (generation.state === "live") return generation;
    if (wanted !== undefined) break;
  }
  throw new CodedError("invalid_argument", "the repository was removed in that generation; choose an earlier one", { relativePath: path });
}

async function checkComplete({ store }: Backup, generation: Generation, signal: AbortSignal): Promise<void> {
  const { path, poolId, n } = generation;
  let isComplete = !(await lacksPackFiles(store, generation, generation.packs, signal));
  for (const table of generation.refTables) isComplete &&= !(await artifactDamage(store, poolId, table, false, signal));
  if (isComplete) return;
  const message = `the backup lacks files of generation ${n}, probably because the source had collected or purged them; use an older backup`;
  throw new CodedError("not_found", message, { relativePath: path });
}

/** The usual remedies of damage are for the cluster's store. */
function blameBackup(error: unknown): never {
  ifDamaged(undefined)(error);
  throw damagedInBackup((error as CodedError).fields);
}

function damagedInBackup({ key, artifact }: Fields): CodedError {
  return new CodedError("corrupt", `the backup has no intact copy of ${key ?? artifact}; use another backup or generation`);
}

function damagedLfsObject(oid: string, key: string): CodedError {
  const folder = key.slice(0, key.lastIndexOf("/") + 1);
  const remedy = `use another backup, or delete ${folder}${oid}* from this one to restore the rest`;
  return new CodedError("corrupt", `the backup has no intact copy of the LFS object ${oid}; ${remedy}`);
}
