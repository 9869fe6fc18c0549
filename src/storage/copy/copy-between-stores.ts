import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CodedError } from "../../base/index.ts";
import { readStoreTime, selfTestStore } from "../../objectstore/index.ts";
import { readRecordedId } from "../records/recorded-id.ts";
import { claimTarget, identifySource, inspectTarget } from "./claim-target.ts";
import { isCurrentState, writeCopyState } from "./copy-state.ts";
import { mirrorStore } from "./mirror-store.ts";
import { checkMovable, isMovedTo, markAsMoved } from "./move-source.ts";
import { withFannedOutSlots } from "./other-layout.ts";
import { type CopyCounts, type CopyDeps, type CopyObserver, Pass, takenOver } from "./pass.ts";
import { fenceWaitMs } from "./write-fence.ts";

/** A store may date an object by the start of its request. */
export const requestMarginMs: number = 2 * 60_000;
/** S3 refuses the requests of a client whose clock is further off. */
const maxClockSkewMs = 15 * 60_000;
const selfTestTimeoutMs = 60_000;

/** Callbacks, and whether to move. */
export interface CopyRequest extends CopyObserver {
  /** After a pass without damage: mark the source as moved, so that it takes no more writes, and run another pass. */
  readonly move?: boolean | undefined;
  /** Called if the source is marked as moved, with the location of the store that replaces it. */
  readonly onMoved?: ((target: string) => void) | undefined;
}

/**
 * Makes the target a copy of the source, which nodes may be serving. Damage in the source is counted, and does not stop a pass. Errors:
 * `failed_precondition` and `cluster_mismatch` for stores that it refuses; `conflict`, `store_unavailable`.
 */
export async function copyBetweenStores(request: CopyRequest, stores: CopyDeps, signal: AbortSignal): Promise<CopyCounts> {
  const deps = { ...stores, source: withFannedOutSlots(stores.source) };
  const onSource = { ...deps, store: deps.source };
  const onTarget = { ...deps, store: deps.target };
  const source = await identifySource(deps, signal);
  const before = await inspectTarget(source, deps, signal);
  if (request.move) await checkMovable(before?.clusterId, onSource, signal);
  const movedTo = (await readRecordedId(deps.source, signal))?.movedTo;
  if (movedTo) request.onMoved?.(movedTo.description);
  if (!before) await checkGuarantees(deps, signal);
  const startedAtMs = await earliestSourceTime(deps, signal);
  const state = await claimTarget(before, source, startedAtMs, deps, signal);

  await using tempDir = await makeTempDir(state.clusterId);
  const isCurrent = (limited: AbortSignal) => isCurrentState(state, onTarget, limited);
  const common = { onProgress: request.onProgress, onDamaged: request.onDamaged, startedAtMs, tempDir: tempDir.path, isCurrent };
  let pass = new Pass({ ...common, currentAtMs: state.currentAtMs, checksNewest: before?.isClean === false }, deps);
  await mirrorStore(pass, signal);

  // Nodes cannot repair a marked store, so damage ends a move here, unless the operator repeats one that has marked it.
  const moves = request.move === true && (pass.counts.damaged === 0 || movedTo !== undefined);
  if (moves) {
    if (!(await isCurrent(signal))) throw takenOver();
    await markAsMoved(source.clusterId, { clusterId: state.clusterId, description: deps.target.description }, onSource, signal);
    if (!movedTo) request.onMoved?.(deps.target.description);
    await deps.clock.sleep(fenceWaitMs, signal);
    const { copied, copiedBytes, deleted, damaged } = pass.counts;
    pass = new Pass({ ...common, currentAtMs: damaged === 0 ? startedAtMs : state.currentAtMs, checksNewest: damaged > 0 }, deps);
    pass.count({ copied, copiedBytes, deleted });
    await mirrorStore(pass, signal);
  }
  const isMove = (moves || before?.isMove === true) && (await isMovedTo(state.clusterId, onSource, signal));
  if (moves && !isMove) throw new CodedError("conflict", "the mark on the source was removed during the move; run it again");

  const isClean = pass.counts.damaged === 0;
  // The next pass reads again what this one found damaged.
  const currentAtMs = isClean ? startedAtMs : state.currentAtMs;
  const finished = { ...state, phase: "finished", currentAtMs, hasFinished: true, isClean, isMove } as const;
  if (!(await writeCopyState(state, finished, onTarget, signal))) throw takenOver();
  return pass.counts;
}

async function checkGuarantees(deps: CopyDeps, signal: AbortSignal): Promise<void> {
  const {
    state,
    message,
    code = "failed_precondition",
  } = await selfTestStore({ ...deps, store: deps.target }, { selfTestTimeoutMs }, signal);
  if (state !== "proven")
    throw new CodedError(code, "the target cannot hold repositories", { store: deps.target.description, answer: message });
}

/** A time that no later write to the source is dated before. */
async function earliestSourceTime(deps: CopyDeps, signal: AbortSignal): Promise<number> {
  try {
    return (await readStoreTime({ ...deps, store: deps.source }, signal))() - requestMarginMs;
  } catch (error) {
    // The source may be read-only or full.
    if (signal.aborted || !CodedError.is(error)) throw error;
    return deps.clock.now() - maxClockSkewMs - requestMarginMs;
  }
}

/** Also removes the directories that killed passes to the same target have left. */
async function makeTempDir(targetId: string): Promise<{ readonly path: string } & AsyncDisposable> {
  const prefix = `gitaly-copy-${targetId}-`;
  const remove = (path: string) => rm(path, { recursive: true, force: true });
  for (const name of await readdir(tmpdir())) if (name.startsWith(prefix)) await remove(join(tmpdir(), name)).catch(() => {});
  const path = await mkdtemp(join(tmpdir(), prefix));
  return { path, [Symbol.asyncDispose]: () => remove(path) };
}
