import { type ByteString, displayText } from "../base/index.ts";

const maxBytes = 200;

/** A value of the caller, for those of Gitaly's error texts that repeat one. Control characters are escaped as Go does it. */
export function quoted(value: ByteString): string {
  return JSON.stringify(displayText(value.slice(0, maxBytes))).replaceAll(/\\(?:\\|u00)/g, (found) => (found === "\\u00" ? "\\x" : found));
}
