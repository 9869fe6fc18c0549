import { type ByteString, CodedError } from "../../../base/index.ts";
import { type ObjectFormat, zeroOid } from "../../../refs/index.ts";
import type { ByteStream } from "../byte-stream.ts";

/** Git's status letters: added, copied, deleted, modified, renamed, or type changed, for example to a symlink. */
export type ChangeStatus = "A" | "C" | "D" | "M" | "R" | "T";

/** A file that differs between two trees. Modes and ids are zero on the side where there is no file. */
export interface ChangedFile {
  readonly status: ChangeStatus;
  readonly path: ByteString;
  /** The path before the change; the same as `path` unless the file was copied or renamed. */
  readonly oldPath: ByteString;
  readonly oldMode: number;
  readonly mode: number;
  readonly oldOid: string;
  readonly oid: string;
}

/** Splits a type change into a deletion and an addition, as patches show it. */
export function splitTypeChange(file: ChangedFile, format: ObjectFormat): readonly ChangedFile[] {
  if (file.status !== "T") return [file];
  return [
    { ...file, status: "D", mode: 0, oid: zeroOid(format) },
    { ...file, status: "A", oldMode: 0, oldOid: zeroOid(format) },
  ];
}

const nul = 0;
const colon = 0x3a;

/** Reads one file's record of `diff-tree --raw -z`, and stops before anything else. */
export async function readChangedFile(stream: ByteStream): Promise<ChangedFile | undefined> {
  const [file] = (await readChange(stream)) ?? [];
  return file;
}

/**
 * The same with `-c`, where a merge is compared with each of its parents: one file for each parent. Undefined if something else follows.
 */
export async function readChange(stream: ByteStream): Promise<readonly ChangedFile[] | undefined> {
  if ((stream.at === stream.chunk.length && !(await stream.has(1))) || stream.chunk[stream.at] !== colon) return undefined;
  const fields = stream.bufferedUntil(nul) ?? (await stream.until(nul));
  const path = stream.bufferedUntil(nul) ?? (await stream.until(nul));
  const match = /^(:+)[0-9a-f ]+ ([ACDMRT]+)[0-9]*$/.exec(fields ?? "");
  if (!match || path === undefined) throw new CodedError("internal", "git described a changed file in an unknown way", { fields });
  const [, colons = "", statuses = ""] = match;
  const words = (fields as string).slice(colons.length).split(" ");
  const sources = colons.length;
  // A combined diff has no old paths.
  const isMoved = sources === 1 && /[CR]/.test(statuses);
  const newPath = isMoved ? ((await stream.until(nul)) ?? "") : path;
  return Array.from(statuses, (status, at) => ({
    status: status as ChangeStatus,
    path: newPath,
    oldPath: path,
    oldMode: Number.parseInt(words[at] as string, 8),
    mode: Number.parseInt(words[sources] as string, 8),
    oldOid: words[sources + 1 + at] as string,
    oid: words[2 * sources + 1] as string,
  }));
}
