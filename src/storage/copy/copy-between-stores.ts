import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CodedError } from "../../base/index.ts";
import { readStoreTime, selfTestStore } from "../../objectstore/index.ts";
import { claimTarget, identifySource, inspectTarget } from "./claim-target.ts";
import { isCurrentState, writeCopyState } from "./copy-state.ts";
import { mirrorStore } from "./mirror-store.ts";
import { withFannedOutSlots } from "./other-layout.ts";
import { type CopyCounts, type CopyDeps, type CopyObserver, Pass, takenOver } from "./pass.ts";

/** A store may date an object by the start of its request. */
export const requestMarginMs: number = 2 * 60_000;
/** S3 refuses the requests of a client whose clock is further off. */
const maxClockSkewMs = 15 * 60_000;
const selfTestTimeoutMs = 60_000;

/**
 * Runs one pass that makes the target a copy of the source, which nodes may be serving. Damage in the source is counted, and does not stop
 * the pass. Errors: `failed_precondition` and `cluster_mismatch` for stores that it refuses; `conflict`, `store_unavailable`.
 */
export async function copyBetweenStores(observer: CopyObserver, stores: CopyDeps, signal: AbortSignal): Promise<CopyCounts> {
  const deps = { ...stores, source: withFannedOutSlots(stores.source) };
  const chain = { ...deps, store: deps.target };
  const source = await identifySource(deps, signal);
  const before = await inspectTarget(source, deps, signal);
  if (!before) await checkGuarantees(deps, signal);
  const startedAtMs = await earliestSourceTime(deps, signal);
  const state = await claimTarget(before, source, startedAtMs, deps, signal);

  await using tempDir = await makeTempDir(state.clusterId);
  const pass = new Pass(
    {
      ...observer,
      currentAtMs: state.currentAtMs,
      startedAtMs,
      checksNewest: before?.isClean === false,
      tempDir: tempDir.path,
      isCurrent: (limited) => isCurrentState(state, chain, limited),
    },
    deps,
  );
  await mirrorStore(pass, signal);

  const isClean = pass.counts.damaged === 0;
  // The next pass reads again what this one found damaged.
  const currentAtMs = isClean ? startedAtMs : state.currentAtMs;
  if (!(await writeCopyState(state, { ...state, phase: "finished", currentAtMs, hasFinished: true, isClean }, chain, signal)))
    throw takenOver();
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
