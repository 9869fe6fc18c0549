import type { BigIntStats } from "node:fs";
import { appendFile, open, readdir, readFile, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, identifyProcess, type ProcessIdentity, parseJson } from "../../../base/index.ts";
import type { RefUpdate } from "../../../refs/index.ts";

/** A node writes this before a git child locks refs. After a crash it tells which locks belong to that child. */
export interface RefJournalEntry {
  /** A value in the child's environment. */
  readonly mark: string;
  readonly relativePath: string;
  /**
   * The lock files that the child may create, relative to the repository, and the text that it writes to each. Null means any text, and
   * that the child may take the lock several times.
   */
  readonly locks: readonly (readonly [name: ByteString, content: string | null])[];
  /** The updates of an atomic push. Absent if the push is not atomic. */
  readonly atomic?: readonly RefUpdate[];
  /** The pack's `.keep` file, which contains the mark. It is removed once the refs have moved. */
  readonly keepFile?: string;
  readonly node: ProcessIdentity;
}

/** Identities of the child's lock files, by name relative to the repository. */
export type HeldLocks = ReadonlyMap<ByteString, string>;

/** A journal entry that was read from the disk. */
export interface StoredJournal {
  readonly file: string;
  readonly entry: RefJournalEntry;
  /** Undefined if the entry does not say that the child had locked all refs. */
  readonly held: HeldLocks | undefined;
  /** When the entry was created, on the clock of the file system. */
  readonly bornNs: bigint;
}

const suffix = ".json";

/** The journal entry of one push. It exists from before the first lock until after the last one. */
export class RefJournal implements AsyncDisposable {
  readonly entry: RefJournalEntry;
  readonly #file: string;
  #held: HeldLocks | undefined;
  #bornNs = 0n;

  private constructor(file: string, entry: RefJournalEntry) {
    this.#file = file;
    this.entry = entry;
  }

  static async begin(dir: string, note: Omit<RefJournalEntry, "node">): Promise<RefJournal> {
    const entry = { ...note, node: identifyProcess(process.pid) };
    const journal = new RefJournal(join(dir, `${entry.mark}${suffix}`), entry);
    await using file = await open(journal.#file, "wx");
    await file.writeFile(`${JSON.stringify(entry)}\n`);
    await file.datasync();
    journal.#bornNs = birthOf(await file.stat({ bigint: true }));
    return journal;
  }

  /** The entry as a later process would read it. */
  get stored(): StoredJournal {
    return { file: this.#file, entry: this.entry, held: this.#held, bornNs: this.#bornNs };
  }

  /** Adds the identities of the child's lock files once it has locked all refs. Undefined: it holds no locks any more. */
  async recordLocks(held: HeldLocks | undefined): Promise<void> {
    this.#held = held;
    await appendFile(this.#file, `${JSON.stringify(held ? [...held] : null)}\n`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.#file, { force: true });
  }
}

/** Reads the entries in `dir`. Removes incomplete ones: their child had not locked anything yet. */
export async function readJournals(dir: string): Promise<readonly StoredJournal[]> {
  const found: StoredJournal[] = [];
  for (const name of (await readdir(dir)).filter((candidate) => candidate.endsWith(suffix))) {
    const file = join(dir, name);
    const [text, stats] = await Promise.all([readFile(file, "utf8"), stat(file, { bigint: true })]);
    // The last line may be incomplete, and a power failure may have damaged any.
    const [entry, ...notes] = text.split("\n").slice(0, -1).map(parseJson);
    if (!entry) await rm(file, { force: true });
    else {
      const last = notes.at(-1) as [ByteString, string][] | null | undefined;
      found.push({ file, entry: entry as RefJournalEntry, held: last ? new Map(last) : undefined, bornNs: birthOf(stats) });
    }
  }
  return found;
}

/** Identifies a file independently of its name. */
export function identityOf(stats: BigIntStats): string {
  return `${stats.dev}:${stats.ino}:${birthOf(stats)}`;
}

/** The birth time of a file, or its modification time if the file system has no birth times. */
export function birthOf({ birthtimeNs, mtimeNs }: BigIntStats): bigint {
  return birthtimeNs > 0n ? birthtimeNs : mtimeNs;
}
