import { type ByteString, CodedError } from "../../base/index.ts";
import { type ObjectFormat, oidLength } from "../../refs/index.ts";
import { quoted } from "./quoted.ts";

/** Gitaly's error message if `text` is not a full object id. Undefined if it is one. */
export function objectIdProblem(text: ByteString, format: ObjectFormat): string | undefined {
  const prefix = `invalid object ID: ${quoted(text)}`;
  const length = oidLength(format);
  if (text.length !== length) return `${prefix}, expected length ${length}, got ${text.length}`;
  const [bad] = /[^0-9a-f]/.exec(text) ?? [];
  return bad === undefined ? undefined : `${prefix}, invalid character '${bad}'`;
}

/** Errors: `invalid_argument` unless `text` is a full object id. */
export function checkObjectId(text: ByteString, format: ObjectFormat): void {
  const problem = objectIdProblem(text, format);
  if (problem) throw new CodedError("invalid_argument", problem);
}
