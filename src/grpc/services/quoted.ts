import { type ByteString, displayText } from "../../base/index.ts";

const maxBytes = 200;

/** Quotes a caller's value for those of Gitaly's error messages that include one. Control characters are escaped as in Go. */
export function quoted(value: ByteString): string {
  return JSON.stringify(displayText(value.slice(0, maxBytes))).replaceAll(/\\(?:\\|u00)/g, (found) => (found === "\\u00" ? "\\x" : found));
}
