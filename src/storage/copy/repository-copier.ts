import { Backoff, CodedError } from "../../base/index.ts";
import type { ListedObject } from "../../objectstore/index.ts";
import { retries } from "../artifacts/download-range.ts";
import { artifactsOf, type Generation } from "../records/generation.ts";
import { replacesContent } from "../records/generation-reader.ts";
import { artifactKey, decodeRepositoryPath, repositoriesPrefix, slotKey, slotOfKey } from "../records/keys.ts";
import { isPlaceholder } from "../repair/check-chain.ts";
import { listNewestSlot, readSlot, type SlotContent } from "./copied-slot.ts";
import { foldersOf, forEachParallel, type Listings, listBoth, type StorePair } from "./listing.ts";
import type { Pass } from "./pass.ts";
import type { PoolCopier } from "./pool-copier.ts";
import { surplus, type Transfer } from "./transfer.ts";

export interface RepositoryCopierDeps {
  readonly pass: Pass;
  readonly transfer: Transfer;
  readonly pools: PoolCopier;
}

/** A slot of the source. */
interface ListedSlot extends ListedObject {
  readonly n: number;
}

/** The incarnation whose records are being copied. */
interface Prepared {
  readonly repoId: string;
  /** Names of artifacts that the target has. */
  readonly present: Set<string>;
  /** Names of artifacts that could not be copied. Those of earlier generations may have been collected. */
  readonly unavailable: Set<string>;
}

/** How many records are read ahead of the writes, which are sequential. */
const readAhead = 8;
/** How often the copy follows a repository whose files were collected between listing and copying. */
const maxRounds = 10;
const maxCreateAttempts = 10;
/** A stray key with a huge number must not make the copy read every slot below it. */
const maxGap = 1000;

/** Copies the records of one repository name, oldest first, each after its markers and files. */
export class RepositoryCopier {
  readonly #folder: string;
  readonly #encodedPath: string;
  readonly #deps: RepositoryCopierDeps;
  #prepared: Prepared | undefined;
  #previous: SlotContent | undefined;
  /** The keys of records that do not continue the chain. A later restore or removal resolves that. */
  readonly #breaks = new Set<string>();

  /** `folder` is `repos/K/`. */
  constructor(folder: string, deps: RepositoryCopierDeps) {
    this.#folder = folder;
    this.#encodedPath = encodedPathOf(folder);
    this.#deps = deps;
  }

  /** Errors: `failed_precondition` if the target has diverged; `conflict` if the source keeps collecting what is to be copied. */
  async run(signal: AbortSignal): Promise<void> {
    const { pass } = this.#deps;
    for (let round = 1; round <= maxRounds; round++) {
      const listings = await listBoth(pass.deps, this.#folder, signal);
      await this.#mirrorOtherKeys(listings, signal);
      const { newest, missing } = await this.#copySlots(listings, signal);
      const hasMovedOn = missing.length > 0 && (await listNewestSlot(pass.deps.source, this.#encodedPath, signal))?.n !== newest;
      if (hasMovedOn) continue;
      for (const key of missing) pass.reportDamage(key, "the newest generation needs it, but it is lost");
      for (const key of this.#breaks) pass.reportDamage(key, "the record does not continue the one before it");
      return;
    }
    throw new CodedError("conflict", "the source collects a repository's files faster than they are copied; raise storage.retention", {
      key: this.#folder,
    });
  }

  async #mirrorOtherKeys(listings: Listings, signal: AbortSignal): Promise<void> {
    const { transfer } = this.#deps;
    const isOther = (key: string) => slotOfKey(this.#encodedPath, key) === undefined;
    const outdated = transfer.outdated(listings).filter(({ key }) => isOther(key));
    await transfer.copyAll(listings, signal, outdated);
    await transfer.deleteAll(surplus(listings).filter(isOther), signal);
  }

  /** Returns the number of the newest slot, and the keys of its artifacts that the target still lacks. */
  async #copySlots(listings: Listings, signal: AbortSignal): Promise<{ newest: number; missing: readonly string[] }> {
    const { pass } = this.#deps;
    const { slots, newest } = this.#slotsToCopy(listings);
    // An earlier round prepared for fewer records.
    this.#prepared = undefined;
    let missing: readonly string[] = [];
    for (let at = 0; at < slots.length; at += readAhead) {
      const batch = slots.slice(at, at + readAhead);
      const contents = await Promise.all(batch.map(({ n }) => readSlot(pass.deps.source, this.#encodedPath, n, signal)));
      for (const [i, listed] of batch.entries()) {
        const lacking = await this.#copySlot(listed, contents[i], listings.target.has(listed.key), signal);
        if (listed.n === newest) missing = lacking;
      }
    }
    return { newest, missing };
  }

  /** Oldest first. A listing is no snapshot, so it may skip a slot that was written meanwhile: gaps are read too. */
  #slotsToCopy(listings: Listings): { slots: readonly ListedSlot[]; newest: number } {
    const { pass, transfer } = this.#deps;
    const numberOf = (key: string) => slotOfKey(this.#encodedPath, key) ?? 0;
    const numbers = [...listings.source.keys()].map(numberOf).sort((a, b) => a - b);
    const newest = numbers.at(-1) ?? 0;
    const wanted = new Set(transfer.outdated(listings).map(({ key }) => numberOf(key)));
    if (pass.options.checksNewest) wanted.add(newest);
    for (const [at, n] of numbers.entries()) {
      const gapFrom = Math.max((numbers[at - 1] ?? 0) + 1, n - maxGap);
      for (let gap = gapFrom; gap < n; gap++) if (!listings.target.has(slotKey(this.#encodedPath, gap))) wanted.add(gap);
    }
    wanted.delete(0);
    const slots = [...wanted]
      .sort((a, b) => a - b)
      .map((n) => {
        const key = slotKey(this.#encodedPath, n);
        return { key, n, sizeBytes: 0, lastModifiedMs: Number.POSITIVE_INFINITY, ...listings.source.get(key) };
      });
    return { slots, newest };
  }

  /** Returns the keys of the record's artifacts that the target lacks. */
  async #copySlot(listed: ListedSlot, slot: SlotContent | undefined, isInTarget: boolean, signal: AbortSignal): Promise<readonly string[]> {
    const { pass, transfer } = this.#deps;
    if (!slot) {
      pass.reportDamage(listed.key, "the record is lost");
      return [];
    }
    const existing = isInTarget ? await readSlot(pass.deps.target, this.#encodedPath, slot.n, signal) : undefined;
    if (slot.generation && existing?.generation && existing.digest !== slot.digest) throw diverged(this.#encodedPath, slot.n);
    await this.#checkChain(slot, signal);
    const missing = slot.generation ? await this.#copyFiles(slot.generation, listed.lastModifiedMs, signal) : [];
    if (!existing) await this.#create(slot, signal);
    // An intact record is never replaced: the target may have the only copy.
    else if (!existing.generation && existing.digest !== slot.digest) await transfer.put(slot.key, slot.bytes, signal);
    return missing;
  }

  async #checkChain(slot: SlotContent, signal: AbortSignal): Promise<void> {
    const { generation, n, key } = slot;
    const { pass } = this.#deps;
    const lastRead = this.#previous;
    this.#previous = slot;
    if (!generation) {
      if (isPlaceholder(slot.bytes)) return;
      // A restore or removal past a damaged record names the damaged bytes as its parent.
      const next = await readSlot(pass.deps.source, this.#encodedPath, n + 1, signal);
      if (next?.generation?.parentDigest !== slot.digest) pass.reportDamage(key, "the record is damaged");
    } else if (replacesContent(generation)) this.#breaks.clear();
    else if (n > 1) {
      const previous = lastRead?.n === n - 1 ? lastRead : await readSlot(pass.deps.target, this.#encodedPath, n - 1, signal);
      if (previous?.generation && previous.digest !== generation.parentDigest) this.#breaks.add(key);
    }
  }

  async #copyFiles(generation: Generation, storedAtMs: number, signal: AbortSignal): Promise<readonly string[]> {
    const { pools } = this.#deps;
    const { poolId, repoId } = generation;
    if (this.#prepared?.repoId !== repoId) {
      this.#prepared = { repoId, present: await pools.copyIncarnation(generation, storedAtMs, signal), unavailable: new Set() };
    }
    const { present, unavailable } = this.#prepared;
    const lacking = () => artifactsOf(generation).filter(({ name }) => !present.has(name));
    // The incarnation's own artifacts were listed after its records, so the source has no others.
    const inherited = lacking().filter(({ name }) => !name.startsWith(repoId) && !unavailable.has(name));
    await forEachParallel(
      inherited,
      async (artifact, limited) =>
        ((await pools.copyArtifact(poolId, artifact, limited)) === "present" ? present : unavailable).add(artifact.name),
      signal,
    );
    return lacking().map(({ name }) => artifactKey(poolId, name));
  }

  async #create({ key, n, bytes, digest }: SlotContent, signal: AbortSignal): Promise<void> {
    const { pass } = this.#deps;
    const backoff = new Backoff(retries, pass.deps);
    for (let attempt = 1; ; attempt++) {
      await pass.checkOwnership(signal);
      const result = await pass.deps.target.createIfAbsent(key, bytes, signal);
      const stored = result.outcome === "created" ? { digest } : await readSlot(pass.deps.target, this.#encodedPath, n, signal);
      if (stored?.digest === digest) return pass.count({ copied: 1, copiedBytes: bytes.length });
      if (stored) throw diverged(this.#encodedPath, n);
      const unknown = result.outcome === "unknown" ? result : undefined;
      if (attempt >= maxCreateAttempts || unknown?.refused) {
        throw new CodedError("store_unavailable", "the target did not store a record", { key, answer: unknown?.detail });
      }
      await pass.deps.clock.sleep(unknown?.pauseMs ?? 0, signal);
      await backoff.wait(signal);
    }
  }
}

/**
 * Checks that the source has the newest record of each repository in the target, and so all its predecessors. Reads a record only if the
 * lists differ, or if the source wrote it since `currentAtMs`. Errors: `failed_precondition`.
 */
export async function checkNotDiverged({ source, target }: StorePair, currentAtMs: number, signal: AbortSignal): Promise<void> {
  const check = async (folder: string, limited: AbortSignal) => {
    const encodedPath = encodedPathOf(folder);
    const [theirs, ours] = await Promise.all([listNewestSlot(source, encodedPath, limited), listNewestSlot(target, encodedPath, limited)]);
    if (!ours || (theirs?.n === ours.n && theirs.sizeBytes === ours.sizeBytes && theirs.lastModifiedMs < currentAtMs)) return;
    const [original, copy] = await Promise.all([source, target].map((store) => readSlot(store, encodedPath, ours.n, limited)));
    const isAhead = !original && (theirs?.n ?? 0) <= ours.n;
    if (isAhead || (original?.generation && copy?.generation && original.digest !== copy.digest)) throw diverged(encodedPath, ours.n);
  };
  await forEachParallel(foldersOf(target, repositoriesPrefix, signal), check, signal);
}

/** The encoded path in a folder `repos/K/`. */
function encodedPathOf(folder: string): string {
  return folder.slice(repositoriesPrefix.length, -1);
}

function diverged(encodedPath: string, generation: number): CodedError {
  return new CodedError(
    "failed_precondition",
    "the target has diverged: it has a generation that the source lacks; if the source has lost it, run gitaly repo fsck --repair --from with the target; otherwise copy to an empty store",
    {
      repository: decodeRepositoryPath(encodedPath) ?? encodedPath,
      generation,
    },
  );
}
