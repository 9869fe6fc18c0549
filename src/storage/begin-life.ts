import { CodedError, type Random, randomHex, startDeadline } from "../base/index.ts";
import type { ObjectFormat } from "../refs/index.ts";
import type { UploadScope } from "./artifacts.ts";
import { type ChangeDeps, type ChangeOptions, newTransaction, settleSlot } from "./change-repository.ts";
import { inCommitTime } from "./commit-time.ts";
import { firstGeneration } from "./first-generation.ts";
import type { Generation } from "./generation.ts";
import { encodeRepositoryPath, idByteCount } from "./keys.ts";
import { type MarkedLife, markEnded, markerKeys, writeMarkers } from "./markers.ts";
import { fillSlot } from "./slot.ts";
import { type Content, needsUpgrade } from "./successor.ts";

/**
 * A collector takes the slot of a marker that is older than `storage.pending_timeout`, which is at least a minute. This is often enough that it
 * never does so while the repository is still being written.
 */
const markerRefreshMs = 20_000;
const endTimeoutMs = 5000;

/** How a repository begins. */
export interface Beginning {
  readonly path: string;
  readonly kind: string;
  readonly actor?: string;
  readonly objectFormat: ObjectFormat;
  /** The pool of the repository that this one is forked from. Default: a new one. */
  readonly poolId?: string;
  /**
   * The first generation's content. Uploads go to `scope`. Called after the pool's marker was written, so that no collector removes what
   * the content names; again, with another scope, after a lost race.
   */
  readonly content: (scope: UploadScope, signal: AbortSignal) => Promise<Pick<Content, "head" | "headChosen"> & Partial<Content>>;
}

/**
 * Begins a repository where there is none, or none any more: first writes the pool's marker, then the first generation. Errors:
 * `repository_exists`, `outcome_unknown`, those of `content`.
 */
export async function beginLife(beginning: Beginning, options: ChangeOptions, deps: ChangeDeps, signal: AbortSignal): Promise<Generation> {
  const { path, kind, actor = "" } = beginning;
  for (;;) {
    const before = await lastOfEndedLife(path, deps, signal);
    const n = (before?.n ?? 0) + 1;
    const scope = newScope(beginning.poolId, deps.random);
    await using marker = await keepMarker({ ...scope, n, encodedPath: encodeRepositoryPath(path) }, beginning, deps, signal);
    const content = await beginning.content(scope, signal);
    const transaction = newTransaction({ kind, actor }, options, deps);
    const life = { path, n, parentDigest: before?.digest ?? "", ...scope, objectFormat: beginning.objectFormat };
    const record = deps.encode({ ...firstGeneration(life, transaction), ...content });
    const limit = { clock: deps.clock, path, timeoutMs: options.commitTimeoutMs };
    const fill = async (limited: AbortSignal) => settleSlot(await fillSlot(deps, record, limited), record.generation, deps);
    marker.isNeeded = true;
    const won = await inCommitTime(limit, signal, fill);
    if (won) return won;
    // Another writer has the slot. The next attempt looks at its record and uses new ids.
    marker.isNeeded = false;
  }
}

/** The newest record of a path where a repository may begin; undefined if there is none. Errors: `repository_exists`. */
export async function lastOfEndedLife(path: string, { reader }: ChangeDeps, signal: AbortSignal): Promise<Generation | undefined> {
  const before = await reader.newest(path, signal);
  if (before?.state === "live") throw new CodedError("repository_exists", "repository exists already", { relativePath: path });
  // Only a later version knows which of its fields outlast a repository.
  if (before?.later) throw needsUpgrade(before);
  return before;
}

/** New ids for a life, in a new pool unless one is given. */
export function newScope(poolId: string | undefined, random: Random): UploadScope {
  const id = () => randomHex(random, idByteCount);
  return { repoId: id(), poolId: poolId ?? id(), gcEpoch: 0, txid: id() };
}

interface Marker extends AsyncDisposable {
  /** Whether the repository exists or may still come to exist. If not, disposing ends the life, for which a collector would wait. */
  isNeeded: boolean;
}

/** Writes the markers of a life, and writes them again from time to time until the result is disposed. */
async function keepMarker(
  life: MarkedLife,
  { path, poolId }: Beginning,
  { store, clock }: ChangeDeps,
  signal: AbortSignal,
): Promise<Marker> {
  const keys = markerKeys(life, poolId !== undefined);
  const write = () => writeMarkers(store, keys, path, signal);
  await write();
  let writing = Promise.resolve();
  let timer: Disposable;
  const schedule = () => {
    timer = clock.timer(markerRefreshMs, () => {
      // If this fails, a collector may take the slot. Then the next attempt begins anew.
      writing = write().catch(() => {});
      schedule();
    });
  };
  schedule();
  const marker: Marker = {
    isNeeded: false,
    [Symbol.asyncDispose]: async () => {
      timer[Symbol.dispose]();
      await writing;
      if (marker.isNeeded) return;
      using deadline = startDeadline(clock, endTimeoutMs);
      await markEnded(store, life, keys, deadline.signal).catch(() => {});
    },
  };
  return marker;
}
