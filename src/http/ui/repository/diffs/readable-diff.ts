import type { ByteString } from "../../../../base/index.ts";
import { typeOfMode } from "../../../../git/index.ts";
import {
  Attributes,
  type ChangedFile,
  type CountedFiles,
  decodeAs,
  encodingSampleBytes,
  type FileDiff,
  fileEncoding,
  isPlainUtf8,
  isUtf16,
  readAll,
  readBlob,
  textDiff,
} from "../../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import { type PatchEncodings, utf8Encodings } from "./patch-lines.ts";

/** A file's diff, with what it takes to decode it. */
export interface ReadableDiff extends FileDiff {
  readonly encodings: PatchEncodings;
  /** For example `windows-1252 → utf-8`. Undefined if the file keeps its encoding. */
  readonly encodingChange?: string | undefined;
}

/** The old or the new version of a changed file. */
interface Side {
  /** Undefined if it is binary. */
  readonly encoding: string | undefined;
  /** Undefined if it is larger than the sample for its encoding. */
  readonly content: Buffer | undefined;
}

/** What the two versions of a file reveal. */
interface Decoded extends Pick<ReadableDiff, "encodings" | "encodingChange"> {
  /** Replaces git's patch of a UTF-16 file. */
  readonly patch?: FileDiff["patch"];
}

/** A page looks into this many binary files for UTF-16. */
const maxBinaryFiles = 50;

/**
 * Finds the encodings of changed files. It reads only files whose patch is not UTF-8. Git takes UTF-16 for binary data, so such files are
 * converted and compared again.
 */
export class DiffDecoder {
  readonly #version: RepositoryVersion;
  readonly #oldAttributes: Attributes;
  readonly #newAttributes: Attributes;
  readonly #patchBytes: number;
  /** The file list and the patches need the same files. */
  readonly #binaryFiles = new Map<string, Decoded>();

  /** A converted patch of `patchBytes` or more has no content. */
  constructor(version: RepositoryVersion, oldCommit: string | undefined, newCommit: string, patchBytes: number) {
    this.#version = version;
    this.#oldAttributes = new Attributes(version, oldCommit ?? newCommit);
    this.#newAttributes = new Attributes(version, newCommit);
    this.#patchBytes = patchBytes;
  }

  /** Adds the lines of UTF-16 files to git's counts. */
  async recount(counted: CountedFiles, signal: AbortSignal): Promise<CountedFiles> {
    let { linesAdded, linesRemoved } = counted;
    const files: CountedFiles["files"][number][] = [];
    for (const file of counted.files) {
      const patch = file.isBinary ? (await this.#decodeBinary(file, signal))?.patch : undefined;
      linesAdded += patch?.linesAdded ?? 0;
      linesRemoved += patch?.linesRemoved ?? 0;
      files.push(patch ? { ...file, isBinary: false, linesAdded: patch.linesAdded, linesRemoved: patch.linesRemoved } : file);
    }
    return { ...counted, files, linesAdded, linesRemoved };
  }

  /** Adds what it takes to show a file's patch. */
  async decode(diff: FileDiff, signal: AbortSignal): Promise<ReadableDiff> {
    const { file, patch } = diff;
    if (patch.isBinary ? patch.content.length === 0 : isPlainUtf8(patch.content)) return { ...diff, encodings: utf8Encodings };
    const decoded = await (patch.isBinary ? this.#decodeBinary(file, signal) : this.#decodeFile(file, signal));
    const isTooLarge = decoded?.patch ? decoded.patch.sizeBytes >= this.#patchBytes : diff.isTooLarge;
    return { ...diff, encodings: utf8Encodings, ...decoded, isTooLarge };
  }

  /** Undefined once the page has had its share of binary files. */
  async #decodeBinary(file: ChangedFile, signal: AbortSignal): Promise<Decoded | undefined> {
    const key = `${file.oldOid} ${file.oid} ${file.path}`;
    if (!this.#binaryFiles.has(key) && this.#binaryFiles.size < maxBinaryFiles) {
      this.#binaryFiles.set(key, await this.#decodeFile(file, signal));
    }
    return this.#binaryFiles.get(key);
  }

  async #decodeFile(file: ChangedFile, signal: AbortSignal): Promise<Decoded> {
    const before = await this.#side(this.#oldAttributes, file.oldPath, file.oldMode, file.oldOid, signal);
    const after = await this.#side(this.#newAttributes, file.path, file.mode, file.oid, signal);
    const isChanged = before?.encoding && after?.encoding && before.encoding !== after.encoding;
    const encodingChange = isChanged ? `${before.encoding} → ${after.encoding}` : undefined;
    if (!isUtf16(before?.encoding) && !isUtf16(after?.encoding)) {
      return { encodings: { before: before?.encoding ?? "utf-8", after: after?.encoding ?? "utf-8" }, encodingChange };
    }
    const [oldText, newText] = [textOf(before), textOf(after)];
    if (oldText === undefined || newText === undefined) return { encodings: utf8Encodings };
    const patch = await textDiff(this.#version, [oldText, newText], this.#patchBytes, signal);
    return { patch, encodings: utf8Encodings, encodingChange };
  }

  /** Undefined if there is no file on this side. */
  async #side(attributes: Attributes, path: ByteString, mode: number, oid: string, signal: AbortSignal): Promise<Side | undefined> {
    const blob = mode !== 0 && typeOfMode(mode) === "blob" ? await this.#version.describeObject(oid, {}, signal) : undefined;
    if (!blob) return undefined;
    const start = await readAll(readBlob(this.#version, blob, encodingSampleBytes, signal));
    return { encoding: await fileEncoding(start, path, attributes, signal), content: start.length === blob.sizeBytes ? start : undefined };
  }
}

function textOf(side: Side | undefined): string | undefined {
  if (!side) return "";
  return side.encoding && side.content && decodeAs(side.encoding, side.content);
}
