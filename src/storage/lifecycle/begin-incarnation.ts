import { CodedError, type Random, randomHex, startDeadline } from "../../base/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import type { UploadScope } from "../artifacts/artifacts.ts";
import { adoptOutcome, type ChangeDeps, type ChangeOptions, newTransaction } from "../commit/change-repository.ts";
import { withCommitTimeout } from "../commit/commit-timeout.ts";
import { firstGeneration } from "../records/first-generation.ts";
import type { Generation } from "../records/generation.ts";
import { encodeRepositoryPath, idByteCount } from "../records/keys.ts";
import { type IncarnationMarker, markerKeys, writeMarkers, writeTombstone } from "../records/markers.ts";
import { fillSlot } from "../records/slot.ts";
import { type Content, needsUpgrade } from "../records/successor.ts";

/**
 * A collector fences the slot of a marker that is older than `storage.pending_timeout`, which is at least a minute. This interval keeps
 * that from happening while the repository is still being written.
 */
const markerRefreshMs = 20_000;
const endTimeoutMs = 5000;

/** Describes a repository to create. */
export interface BeginRequest {
  readonly path: string;
  readonly kind: string;
  readonly actor?: string;
  readonly outbox?: NonNullable<Generation["change"]>["outbox"];
  readonly objectFormat: ObjectFormat;
  /** The pool of the repository that this one is forked from. Default: a new one. */
  readonly poolId?: string;
  /**
   * The first generation's content. Uploads go to `scope`. Called after the pool's marker was written, so that no collector removes what
   * the content references; called again, with another scope, after a lost race. `before` is the removal that it follows, if any.
   */
  readonly content: (
    scope: UploadScope,
    signal: AbortSignal,
    before: Generation | undefined,
  ) => Promise<Pick<Content, "head" | "headChosen"> & Partial<Content>>;
}

/**
 * Creates a repository at a path that has no live one: writes the pool's marker, then the first generation. Errors: `repository_exists`,
 * `outcome_unknown`, those of `content`.
 */
export async function beginIncarnation(
  request: BeginRequest,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation> {
  const { path, kind, actor = "", outbox } = request;
  for (;;) {
    const before = await lastOfEndedIncarnation(path, deps, signal);
    const n = (before?.n ?? 0) + 1;
    const scope = newScope(request.poolId, deps.random);
    await using marker = await holdMarker({ ...scope, n, encodedPath: encodeRepositoryPath(path) }, request, deps, signal);
    const content = await request.content(scope, signal, before);
    const transaction = newTransaction({ kind, actor, ...(outbox && { outbox }) }, options, deps);
    const incarnation = { path, n, parentDigest: before?.digest ?? "", ...scope, objectFormat: request.objectFormat };
    const record = deps.encode({ ...firstGeneration(incarnation, transaction), ...content });
    const limit = { clock: deps.clock, path, timeoutMs: options.commitTimeoutMs };
    const fill = async (limited: AbortSignal) => adoptOutcome(await fillSlot(deps, record, limited), record.generation, deps);
    marker.isNeeded = true;
    const won = await withCommitTimeout(limit, signal, fill);
    if (won) return won;
    // Another writer has the slot. The next attempt looks at its record and uses new ids.
    marker.isNeeded = false;
  }
}

/** The newest record of a path where a repository may begin; undefined if there is none. Errors: `repository_exists`. */
export async function lastOfEndedIncarnation(path: string, { reader }: ChangeDeps, signal: AbortSignal): Promise<Generation | undefined> {
  const before = await reader.newest(path, signal);
  if (before?.state === "live") throw new CodedError("repository_exists", "repository exists already", { relativePath: path });
  // Only a newer version knows which of its fields outlive a repository.
  if (before?.later) throw needsUpgrade(before);
  return before;
}

/** New ids for an incarnation, in a new pool unless one is given. */
export function newScope(poolId: string | undefined, random: Random): UploadScope {
  const id = () => randomHex(random, idByteCount);
  return { repoId: id(), poolId: poolId ?? id(), gcEpoch: 0, txid: id() };
}

interface Marker extends AsyncDisposable {
  /**
   * Whether the repository exists or may still come to exist. If not, disposing ends the incarnation, so that collectors do not wait for
   * it.
   */
  isNeeded: boolean;
}

/** Writes the markers of an incarnation, and refreshes them periodically until the result is disposed. */
async function holdMarker(
  incarnation: IncarnationMarker,
  { path, poolId }: BeginRequest,
  { store, clock }: ChangeDeps,
  signal: AbortSignal,
): Promise<Marker> {
  const keys = markerKeys(incarnation, poolId !== undefined);
  const write = () => writeMarkers(store, keys, path, signal);
  await write();
  let writing = Promise.resolve();
  let timer: Disposable;
  const schedule = () => {
    timer = clock.timer(markerRefreshMs, () => {
      // If this fails, a collector may fence the slot. The next attempt then starts over.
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
      await writeTombstone(store, incarnation, keys, deadline.signal).catch(() => {});
    },
  };
  return marker;
}
