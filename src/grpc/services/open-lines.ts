import { type ByteString, CodedError } from "../../base/index.ts";
import { type LineRange, type OpenObject, openObject, selectLines } from "../../operations/read/index.ts";
import type { LineRange__Output } from "../../proto/gen/gitaly/LineRange.ts";
import type { RepositoryVersion } from "../../repository/index.ts";

/** Checks the line range of a request; undefined if it has none. Errors: `invalid_argument`. */
export function lineRangeOf(message: LineRange__Output | null): LineRange | undefined {
  if (!message) return undefined;
  const [start, end] = [Number(message.start), Number(message.end)];
  if (start < 1 || end < start)
    throw new CodedError("invalid_argument", "line range must start at 1 or later and not end before its start");
  return { start, end };
}

/** As `openObject`, but only with the lines of `range` if there is one. The limit applies to those lines. */
export async function openLines(
  version: RepositoryVersion,
  revision: ByteString,
  { range, limitBytes }: { readonly range: LineRange | undefined; readonly limitBytes: number },
  signal: AbortSignal,
): Promise<OpenObject | undefined> {
  const object = await openObject(version, revision, range ? -1 : limitBytes, signal);
  return object && range ? { ...object, chunks: selectLines(object.chunks, range, limitBytes) } : object;
}
