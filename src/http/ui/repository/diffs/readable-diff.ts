import { isUtf8 } from "node:buffer";
import type { ByteString } from "../../../../base/index.ts";
import { typeOfMode } from "../../../../git/index.ts";
import {
  Attributes,
  decodeAs,
  encodingSampleBytes,
  type FileDiff,
  fileEncoding,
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

/** A page looks into this many binary files for UTF-16. */
const maxBinaryFiles = 50;

/** Finds the encodings of changed files. It reads only files whose patch is not UTF-8. */
export class DiffDecoder {
  readonly #version: RepositoryVersion;
  readonly #oldAttributes: Attributes;
  readonly #newAttributes: Attributes;
  #binaryBudget = maxBinaryFiles;

  constructor(version: RepositoryVersion, oldCommit: string | undefined, newCommit: string) {
    this.#version = version;
    this.#oldAttributes = new Attributes(version, oldCommit ?? newCommit);
    this.#newAttributes = new Attributes(version, newCommit);
  }

  /** Git takes UTF-16 for binary data, so such files are converted and compared again, with patches of up to `limitBytes`. */
  async decode(diff: FileDiff, limitBytes: number, signal: AbortSignal): Promise<ReadableDiff> {
    const { file, patch } = diff;
    const isSettled = patch.isBinary ? patch.content.length === 0 || this.#binaryBudget-- <= 0 : isUtf8(patch.content);
    if (isSettled) return { ...diff, encodings: utf8Encodings };
    const before = await this.#side(this.#oldAttributes, file.oldPath, file.oldMode, file.oldOid, signal);
    const after = await this.#side(this.#newAttributes, file.path, file.mode, file.oid, signal);
    const isChanged = before?.encoding && after?.encoding && before.encoding !== after.encoding;
    const encodingChange = isChanged ? `${before.encoding} → ${after.encoding}` : undefined;
    if (!isUtf16(before?.encoding) && !isUtf16(after?.encoding)) {
      return { ...diff, encodings: { before: before?.encoding ?? "utf-8", after: after?.encoding ?? "utf-8" }, encodingChange };
    }
    const [oldText, newText] = [textOf(before), textOf(after)];
    if (oldText === undefined || newText === undefined) return { ...diff, encodings: utf8Encodings };
    const converted = await textDiff(this.#version, [oldText, newText], limitBytes, signal);
    return { ...diff, patch: converted, isTooLarge: converted.sizeBytes >= limitBytes, encodings: utf8Encodings, encodingChange };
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
