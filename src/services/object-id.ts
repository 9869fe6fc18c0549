import { type ByteString, CodedError } from "../base/index.ts";
import { type ObjectFormat, oidLength } from "../refs/index.ts";
import { quoted } from "./quoted.ts";

/** What is wrong with a text that must be a full object id, in Gitaly's words. Undefined if it is one. */
export function objectIdProblem(text: ByteString, format: ObjectFormat): string | undefined {
  const said = `invalid object ID: ${quoted(text)}`;
  const length = oidLength(format);
  if (text.length !== length) return `${said}, expected length ${length}, got ${text.length}`;
  const [bad] = /[^0-9a-f]/.exec(text) ?? [];
  return bad === undefined ? undefined : `${said}, invalid character '${bad}'`;
}

/** Errors: `invalid_argument` unless `text` is a full object id. */
export function checkObjectId(text: ByteString, format: ObjectFormat): void {
  const problem = objectIdProblem(text, format);
  if (problem) throw new CodedError("invalid_argument", problem);
}
