import { readdir, readFile, readlink } from "node:fs/promises";
import { afterPollPhase, type ByteString, undefinedIfNotFound } from "../../../base/index.ts";
import { isRefName, type ObjectFormat, oidLength } from "../../../refs/index.ts";
import { type FileScan, type FileStamp, toPath } from "../file-stamp.ts";

/** The parsed content of a ref's file. */
export type RefContent =
  | { readonly kind: "oid"; readonly oid: string }
  | { readonly kind: "symbolic"; readonly target: ByteString }
  | { readonly kind: "broken" };

interface KnownDirectory {
  readonly stamp: FileStamp;
  readonly names: readonly ByteString[];
}

interface KnownRef {
  readonly stamp: FileStamp;
  readonly value: RefContent;
}

interface KnownFiles {
  readonly directories: ReadonlyMap<ByteString, KnownDirectory>;
  readonly files: ReadonlyMap<ByteString, KnownRef>;
}

const broken: RefContent = { kind: "broken" };
/** Number of files to check before yielding to the event loop. */
const filesPerTick = 1000;

/** The refs that a repository stores as single files. Each read needs one `stat` per ref. Only changed files are read. */
export class LooseRefs {
  readonly #gitDir: ByteString;
  readonly #format: ObjectFormat;
  /** The result of one walk. It is replaced as a whole, because concurrent walks may end in any order. */
  #known: KnownFiles & { readonly values: ReadonlyMap<ByteString, RefContent> } = {
    directories: new Map(),
    files: new Map(),
    values: new Map(),
  };

  constructor(gitDir: ByteString, format: ObjectFormat) {
    this.#gitDir = gitDir;
    this.#format = format;
  }

  /** Returns the same object until a ref changes. */
  async read(scan: FileScan, signal: AbortSignal): Promise<ReadonlyMap<ByteString, RefContent>> {
    const before = this.#known;
    const walk = new Walk(this.#gitDir, this.#format, scan, before);
    await walk.into("refs", signal);
    let changed = before.files.size !== walk.files.size;
    for (const [name, { value }] of walk.files) changed ||= before.files.get(name)?.value !== value;
    const values = changed ? new Map([...walk.files].map(([name, { value }]) => [name, value])) : before.values;
    this.#known = { directories: walk.directories, files: walk.files, values };
    return values;
  }
}

/** One walk through the files below `refs/`. */
class Walk implements KnownFiles {
  readonly directories = new Map<ByteString, KnownDirectory>();
  readonly files = new Map<ByteString, KnownRef>();
  readonly #gitDir: ByteString;
  readonly #format: ObjectFormat;
  readonly #scan: FileScan;
  readonly #before: KnownFiles;

  constructor(gitDir: ByteString, format: ObjectFormat, scan: FileScan, before: KnownFiles) {
    this.#gitDir = gitDir;
    this.#format = format;
    this.#scan = scan;
    this.#before = before;
  }

  async into(name: ByteString, signal: AbortSignal): Promise<void> {
    const stamp = await this.#scan.stamp(`${this.#gitDir}/${name}`);
    if (stamp?.kind === "directory") await this.#directory(name, stamp, signal);
    else if (stamp && isRefName(name, true)) await this.#file(name, stamp);
  }

  async #directory(name: ByteString, stamp: FileStamp, signal: AbortSignal): Promise<void> {
    const known = this.#before.directories.get(name);
    const names = known && stamp.isUnchangedSince(known.stamp) ? known.names : await namesIn(`${this.#gitDir}/${name}`);
    this.directories.set(name, { stamp, names });
    for (let at = 0; at < names.length; at += filesPerTick) {
      signal.throwIfAborted();
      if (at > 0) await afterPollPhase();
      const children = names.slice(at, at + filesPerTick).map((child) => `${name}/${child}`);
      await Promise.all(children.filter((child) => !this.#isUnchanged(child)).map((child) => this.into(child, signal)));
    }
  }

  /** Keeps a known ref that has not changed. */
  #isUnchanged(name: ByteString): boolean {
    const known = this.#before.files.get(name);
    if (!known || !this.#scan.stampNow(`${this.#gitDir}/${name}`)?.isUnchangedSince(known.stamp)) return false;
    this.files.set(name, known);
    return true;
  }

  async #file(name: ByteString, stamp: FileStamp): Promise<void> {
    const known = this.#before.files.get(name);
    const value = known && stamp.isUnchangedSince(known.stamp) ? known.value : await this.#read(name, stamp);
    if (value) this.files.set(name, { stamp, value: known && isSame(known.value, value) ? known.value : value });
  }

  #read(name: ByteString, stamp: FileStamp): Promise<RefContent | undefined> {
    return readRefFile(`${this.#gitDir}/${name}`, stamp, this.#format).catch(undefinedIfNotFound);
  }
}

/** Reads `HEAD` or a file below `refs/`. */
export async function readRefFile(path: ByteString, { kind }: FileStamp, format: ObjectFormat): Promise<RefContent> {
  if (kind === "link") {
    const target: ByteString = await readlink(toPath(path), "latin1");
    return isRefName(target, true) ? { kind: "symbolic", target } : broken;
  }
  return kind === "file" ? parseRefFile(await readFile(toPath(path), "latin1"), format) : broken;
}

function parseRefFile(text: ByteString, format: ObjectFormat): RefContent {
  const target = /^ref:\s*(\S.*?)\s*$/s.exec(text)?.[1];
  if (target !== undefined) return isRefName(target, true) ? { kind: "symbolic", target } : broken;
  const oid = /^([0-9a-f]+)(?:\s|$)/i.exec(text)?.[1]?.toLowerCase();
  return oid?.length === oidLength(format) ? { kind: "oid", oid } : broken;
}

/** Skips locks and hidden files, which are not refs. */
async function namesIn(path: ByteString): Promise<readonly ByteString[]> {
  const names = (await readdir(toPath(path), { encoding: "latin1" }).catch(undefinedIfNotFound)) ?? [];
  return names.filter((name) => !name.startsWith(".") && !name.endsWith(".lock"));
}

function isSame(a: RefContent, b: RefContent): boolean {
  return JSON.stringify(a) === JSON.stringify(b);
}
