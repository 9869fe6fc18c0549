import { lstat, readdir, readFile, rm } from "node:fs/promises";
import { type ByteString, type Clock, displayText, neverAborted, toByteString, undefinedIfNotFound } from "../../../base/index.ts";
import type { Logger } from "../../../observability/index.ts";
import { isZeroOid, type RefUpdate } from "../../../refs/index.ts";
import type { RepositoryConfig } from "../config-reader.ts";
import { toPath } from "../file-stamp.ts";
import { birthOf, type HeldLocks, identityOf, type RefJournalEntry, type StoredJournal } from "./ref-journal.ts";

export interface StaleLocksDeps {
  readonly clock: Clock;
  readonly logger: Logger;
}

/** If a child died before its locks were journaled, the node waits this long. A live process releases its locks sooner. */
const graceMs = 1000;
/** The child's locks are made within this time after the journal entry. */
const maxPrepareNs = 120_000_000_000n;
/** The longest wait for the end of killed processes. */
const killTimeoutMs = 10_000;
const pollMs = 20;

/** The files that `git update-ref` may lock for these updates, and what it writes into each. */
export function locksOf(updates: readonly RefUpdate[], refStorage: RepositoryConfig["refStorage"]): RefJournalEntry["locks"] {
  if (refStorage === "reftable") return [["reftable/tables.list.lock", null]];
  const refs = updates.map(({ ref, newOid }) => [`${ref}.lock`, isZeroOid(newOid) ? "" : `${newOid}\n`] as const);
  return [...refs, ["HEAD.lock", ""], ["packed-refs.lock", ""]];
}

/** Identifies the file behind each lock that exists now. */
export async function identifyLocks(gitDir: string, locks: RefJournalEntry["locks"]): Promise<HeldLocks> {
  const root = toByteString(gitDir);
  const held = new Map<ByteString, string>();
  await Promise.all(
    locks.map(async ([name]) => {
      const found = await statLock(`${root}/${name}`);
      if (found) held.set(name, found.identity);
    }),
  );
  return held;
}

/**
 * Removes the locks of a dead `git update-ref` and leaves all others. If its locks were journaled, only these files are removed. If the
 * child died before that, a lock is removed if it was made after the journal entry, contains what the child would have written, and still
 * exists after `graceMs`.
 */
export async function removeStaleLocks(gitDir: string, { entry, held, bornNs }: StoredJournal, deps: StaleLocksDeps): Promise<void> {
  const root = toByteString(gitDir);
  const present = await Promise.all(
    entry.locks.map(async ([name, content]) => ({ name, content, found: await statLock(`${root}/${name}`) })),
  );
  const candidates = present.filter(({ found }) => found !== undefined);
  if (candidates.length === 0) return;
  if (!held || candidates.some(({ content }) => content === null)) await deps.clock.sleep(graceMs, neverAborted);
  for (const { name, content, found } of candidates) {
    const path = `${root}/${name}`;
    const now = await statLock(path);
    if (!found || now?.identity !== found.identity) continue;
    const isOurs =
      held?.get(name) === now.identity ||
      ((!held || content === null) &&
        now.bornNs >= bornNs &&
        now.bornNs <= bornNs + maxPrepareNs &&
        (content === null || ["", content].includes(await readFile(toPath(path), "latin1"))));
    if (!isOurs) {
      const fields = { file: displayText(path) };
      deps.logger.warn("a lock in a repository is not this node's; remove it if no git process runs there", fields);
      continue;
    }
    // Only the holder of this lock writes `packed-refs.new`. Git fails if that file exists.
    if (name === "packed-refs.lock") await rm(toPath(`${root}/packed-refs.new`), { force: true });
    await rm(toPath(path), { force: true });
    deps.logger.info("the lock of a git process that died was removed", { file: displayText(path) });
  }
}

/** Kills the processes with `mark` in their environment and waits for their end. Does nothing if the platform has no `/proc`. */
export async function killMarked(mark: string, { clock }: Pick<StaleLocksDeps, "clock">): Promise<void> {
  for (let waitedMs = 0; waitedMs < killTimeoutMs; waitedMs += pollMs) {
    const pids = await findMarked(mark);
    if (pids.length === 0) return;
    for (const pid of pids) {
      try {
        process.kill(pid, "SIGKILL");
      } catch {
        // The process has ended already.
      }
    }
    await clock.sleep(pollMs, neverAborted);
  }
}

async function findMarked(mark: string): Promise<readonly number[]> {
  const names = await readdir("/proc").catch(() => []);
  const pids = names.filter((name) => /^[0-9]+$/.test(name)).map(Number);
  const marked = await Promise.all(
    pids.map(async (pid) => {
      // The environment of another user's process cannot be read. It is not a child of a node.
      const environment = await readFile(`/proc/${pid}/environ`, "latin1").catch(() => "");
      return pid !== process.pid && environment.includes(mark);
    }),
  );
  return pids.filter((_pid, index) => marked[index]);
}

async function statLock(path: ByteString): Promise<{ readonly identity: string; readonly bornNs: bigint } | undefined> {
  const stats = await lstat(toPath(path), { bigint: true }).catch(undefinedIfNotFound);
  return stats && { identity: identityOf(stats), bornNs: birthOf(stats) };
}
