import { link, mkdir, open, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type ByteString, CodedError, displayText, errnoOf, randomHex, toByteString } from "../../../base/index.ts";
import { toPath } from "../file-stamp.ts";
import { identityOf, RefJournal } from "./ref-journal.ts";
import type { RefMoveDeps, RefMoveTarget } from "./ref-move.ts";

/** The longest wait for a ref's lock. */
const lockTimeoutMs = 2000;
const pollMs = 20;
/** Suffix of the drafts in the journal's directory. */
export const draftSuffix = ".head";

/** A symbolic ref that is to be written. */
export interface NewSymbolicRef {
  /** HEAD or another full name. */
  readonly ref: ByteString;
  readonly target: ByteString;
  /** Called while no other process can change the ref. Throws if it must stay as it is. */
  readonly check?: () => Promise<void>;
}

/**
 * Writes a symbolic ref under git's own lock file. The lock is a hard link to a file that the journal knows, so it can be recognised after
 * a crash. Errors: `conflict` if another process keeps the lock; those of `check`.
 */
export async function writeSymbolicRef(
  { snapshot, refStorage, relativePath, journalDir }: RefMoveTarget,
  { ref, target, check }: NewSymbolicRef,
  { clock, random, git }: RefMoveDeps,
  signal: AbortSignal,
): Promise<void> {
  if (refStorage === "reftable") {
    return await git.writeSymbolicRef(snapshot, { ref: displayText(ref), target: displayText(target) }, signal);
  }
  const mark = randomHex(random, 16);
  const text = `ref: ${target}\n`;
  const lockName = `${ref}.lock`;
  await using journal = await RefJournal.begin(journalDir, { mark, relativePath, locks: [[lockName, text]] });
  await using draft = await Draft.write(join(journalDir, `${mark}${draftSuffix}`), text);
  await journal.recordLocks(new Map([[lockName, draft.identity]]));
  const file: ByteString = `${toByteString(snapshot.gitDir)}/${ref}`;
  const lock = toPath(`${file}.lock`);
  await mkdir(toPath(dirname(file)), { recursive: true });
  for (let waitedMs = 0; !(await linked(draft.file, lock)); waitedMs += pollMs) {
    if (waitedMs >= lockTimeoutMs) {
      const message = "the ref's lock file exists: another git process changes the ref, or died and left the file; then remove it";
      throw new CodedError("conflict", message, { lock: displayText(lockName) });
    }
    await clock.sleep(pollMs, signal);
  }
  try {
    await check?.();
    await rename(lock, toPath(file));
  } catch (error) {
    await rm(lock, { force: true });
    throw error;
  }
}

/** The new content of the ref before it is renamed. */
class Draft implements AsyncDisposable {
  readonly file: string;
  readonly identity: string;

  private constructor(file: string, identity: string) {
    this.file = file;
    this.identity = identity;
  }

  static async write(path: string, text: ByteString): Promise<Draft> {
    await using file = await open(path, "wx");
    await file.writeFile(text, "latin1");
    await file.datasync();
    return new Draft(path, identityOf(await file.stat({ bigint: true })));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.file, { force: true });
  }
}

async function linked(from: string, to: string | Buffer): Promise<boolean> {
  try {
    await link(from, to);
    return true;
  } catch (error) {
    if (errnoOf(error) === "EEXIST") return false;
    throw error;
  }
}
