import { readStoreTime, type StoreDeps } from "../../objectstore/index.ts";
import { decodeRepositoryPath } from "../records/keys.ts";
import type { ScannedRepository } from "../scan/repository-scan.ts";
import { listChangeMarks, markCoversMs, markLifeMs } from "./change-marks.ts";

/** For clocks that run at different rates, and requests that arrive late. */
const slackMs = 15 * 60_000;

/**
 * The repositories that may have got a record within the last `ageMs`. Undefined if a collector may have deleted marks of that time.
 * Errors: `store_unavailable`.
 */
export async function changedRepositories(
  ageMs: number,
  deps: StoreDeps,
  signal: AbortSignal,
): Promise<readonly ScannedRepository[] | undefined> {
  const { store, clock } = deps;
  const startedMs = clock.monotonic();
  const maxMarkAgeMs = () => ageMs + (clock.monotonic() - startedMs) + markCoversMs + slackMs;
  const markedAtMs = new Map<string, number>();
  for await (const { encodedPath, writtenAtMs } of listChangeMarks(store, signal)) {
    if (encodedPath !== undefined) markedAtMs.set(encodedPath, Math.max(writtenAtMs, markedAtMs.get(encodedPath) ?? 0));
  }
  if (maxMarkAgeMs() >= markLifeMs) return undefined;
  if (markedAtMs.size === 0) return [];
  // A read-only store does not tell its time. Then every mark counts.
  const storeTime = await readStoreTime(deps, signal).catch(() => undefined);
  const sinceMs = storeTime ? storeTime() - maxMarkAgeMs() : 0;
  return [...markedAtMs].flatMap(([encodedPath, atMs]) =>
    atMs < sinceMs ? [] : [{ encodedPath, path: decodeRepositoryPath(encodedPath) }],
  );
}
