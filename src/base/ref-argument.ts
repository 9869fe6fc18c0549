import { isUtf8 } from "node:buffer";
import { type ByteString, displayText, toByteString } from "./bytes.ts";
import { shellQuote } from "./shell-quote.ts";

const unprintable = /[\p{C}\p{Zl}\p{Zp}]/u;

/**
 * A ref name as text that can be printed and passed as an argument. Unless it is printable UTF-8, its other bytes than printable ASCII become
 * octal escapes, as git prints paths. No ref name has a backslash.
 */
export function refArgument(name: ByteString): string {
  const text = displayText(name);
  if (isUtf8(Buffer.from(name, "latin1")) && !unprintable.test(text)) return text;
  return name.replace(/[^ -~]/g, (byte) => `\\${byte.charCodeAt(0).toString(8).padStart(3, "0")}`);
}

/** The inverse of `refArgument`. */
export function parseRefArgument(text: string): ByteString {
  return toByteString(text).replace(/\\([0-3][0-7]{2})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));
}

/** What a change did that its undo needs to know. */
interface Undoable {
  readonly kind: string;
  /** The generation before it; 0 if there is none. */
  readonly previous: number;
  /** The refs that it deleted or force-pushed. */
  readonly lost: readonly ByteString[];
  /** Whether there may be more of them. */
  readonly omitsLosses: boolean;
}

/**
 * The shell command that undoes the deletions and force-pushes of a change. It leaves other refs alone, since a change may hold the pushes of
 * many users. If it cannot name them all, it only previews. Undefined if there is nothing to undo, or if the path is unprintable.
 */
export function undoCommand(
  path: string,
  { kind, previous, lost, omitsLosses }: Undoable,
  flags: readonly string[] = [],
): string | undefined {
  const isRemoval = kind === "remove" || kind === "expire";
  if (previous === 0 || unprintable.test(path) || !(isRemoval || omitsLosses || lost.length > 0)) return undefined;
  const scope = isRemoval ? [] : omitsLosses ? ["--dry-run"] : lost.map((ref) => `--ref ${shellQuote(refArgument(ref))}`);
  const options = [`--generation ${previous}`, ...scope, ...flags];
  const words = path.startsWith("-") ? [...options, "--", shellQuote(path)] : [shellQuote(path), ...options];
  return `gitaly repo restore ${words.join(" ")}`;
}
