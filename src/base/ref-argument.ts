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

/** A ref that a change created, moved or deleted. */
export interface ChangedRef {
  readonly name: ByteString;
  readonly oldOid: string | undefined;
  readonly newOid: string | undefined;
  /** Undefined unless both objects were compared. */
  readonly isForced: boolean | undefined;
}

/** Whether the ref was deleted or force-pushed. */
export function isLost({ newOid, isForced }: ChangedRef): boolean {
  return newOid === undefined || isForced === true;
}

/** Whether the ref moved, and it is unknown if by force. */
export function isUncompared({ oldOid, newOid, isForced }: ChangedRef): boolean {
  return oldOid !== undefined && newOid !== undefined && isForced === undefined;
}

/** Says how many of the refs may have been force-pushed without being marked. Undefined if none. */
export function uncomparedNote(refs: readonly ChangedRef[]): string | undefined {
  const count = refs.filter(isUncompared).length;
  return count === 0 ? undefined : `${count} ${count === 1 ? "ref" : "refs"} could not be compared`;
}

/** What a change did that its undo needs to know. */
interface Undoable {
  readonly kind: string;
  /** The generation to restore; 0 if there is none. */
  readonly previous: number;
  readonly refs: readonly ChangedRef[];
  /** Whether a ref that is not listed may have been moved or deleted. */
  readonly omitsLosses: boolean;
}

export interface Undo {
  readonly command: string;
  /** "partial" leaves out the refs that could not be compared. "preview" changes nothing. */
  readonly extent: "complete" | "partial" | "preview";
}

/** Explains an undo that is only a preview. */
export const previewNote = "too many refs to check; choose those to restore with --ref";

/**
 * The shell command that undoes the deletions and force-pushes of a change. It leaves other refs alone, since a change may hold the pushes of
 * many users. If it cannot name them all, it only previews. Undefined if there is nothing to undo, or if the path is unprintable.
 */
export function undoOf(path: string, { kind, previous, refs, omitsLosses }: Undoable, flags: readonly string[] = []): Undo | undefined {
  if (previous === 0 || unprintable.test(path)) return undefined;
  const undo = (extent: Undo["extent"], scope: readonly string[]) => {
    const options = [`--generation ${previous}`, ...scope, ...flags];
    const words = path.startsWith("-") ? [...options, "--", shellQuote(path)] : [shellQuote(path), ...options];
    return { command: `gitaly repo restore ${words.join(" ")}`, extent };
  };
  if (kind === "remove" || kind === "expire") return undo("complete", []);
  if (omitsLosses) return undo("preview", ["--dry-run"]);
  const lost = refs.filter(isLost).map(({ name }) => `--ref ${shellQuote(refArgument(name))}`);
  return lost.length === 0 ? undefined : undo(refs.some(isUncompared) ? "partial" : "complete", lost);
}
