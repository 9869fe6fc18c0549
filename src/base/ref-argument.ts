import { isUtf8 } from "node:buffer";
import { type ByteString, displayText, toByteString } from "./bytes.ts";
import { shellQuote } from "./shell-quote.ts";

/**
 * A ref name as text that can be printed and passed as an argument. Unless it is printable UTF-8, its other bytes than printable ASCII become
 * octal escapes, as git prints paths. No ref name has a backslash.
 */
export function refArgument(name: ByteString): string {
  const text = displayText(name);
  if (isUtf8(Buffer.from(name, "latin1")) && !/[\p{C}\p{Zl}\p{Zp}]/u.test(text)) return text;
  return name.replace(/[^ -~]/g, (byte) => `\\${byte.charCodeAt(0).toString(8).padStart(3, "0")}`);
}

/** The inverse of `refArgument`. */
export function parseRefArgument(text: string): ByteString {
  return toByteString(text).replace(/\\([0-3][0-7]{2})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));
}

/** The command that restores some refs of a generation, or all. Undefined if the path cannot be printed as it is. */
export function restoreCommand(
  path: string,
  generation: number,
  refs: readonly ByteString[],
  flags: readonly string[],
): string | undefined {
  if (/[\p{C}\p{Zl}\p{Zp}]/u.test(path)) return undefined;
  const options = [`--generation ${generation}`, ...refs.map((ref) => `--ref ${shellQuote(refArgument(ref))}`), ...flags];
  const words = path.startsWith("-") ? [...options, "--", shellQuote(path)] : [shellQuote(path), ...options];
  return `gitaly repo restore ${words.join(" ")}`;
}
