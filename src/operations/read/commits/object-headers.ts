import { trimBytes } from "../../../base/index.ts";

const maxSeconds = 2 ** 53;

/** The headers of a commit or tag, and the message below them. All strings hold bytes. */
export interface ObjectHeaders {
  /** The value of the first header with that name. */
  readonly first: (name: string) => string | undefined;
  readonly all: (name: string) => readonly string[];
  readonly message: string;
}

/** A signature takes about 20 lines, and the largest real merges have about 100 parents. */
export const maxHeaderLines = 20_000;

/** Reads the headers of a commit or tag object. Accepts any content and skips lines that are not headers, and those beyond the limit. */
export function objectHeaders(content: Uint8Array): ObjectHeaders {
  const text = Buffer.from(content.buffer, content.byteOffset, content.byteLength).toString("latin1");
  const values = new Map<string, string[]>();
  let at = 0;
  let last: { values: string[] } | undefined;
  for (let lines = 0; at < text.length && text[at] !== "\n"; lines++) {
    if (lines === maxHeaderLines) {
      at = text.indexOf("\n\n", at) + 1 || text.length;
      break;
    }
    const newline = text.indexOf("\n", at);
    const end = newline === -1 ? text.length : newline;
    const line = text.slice(at, end);
    const space = line.indexOf(" ");
    if (space === 0) {
      if (last) last.values.push(`${last.values.pop()}\n${line.slice(1)}`);
    } else if (space > 0) {
      const name = line.slice(0, space);
      const known = values.get(name) ?? [];
      values.set(name, known);
      known.push(line.slice(space + 1));
      last = { values: known };
    }
    at = end + 1;
  }
  return {
    first: (name) => values.get(name)?.[0],
    all: (name) => values.get(name) ?? [],
    message: text.slice(at + 1),
  };
}

/** The parts of an author, committer or tagger line. The strings hold bytes. */
export interface Person {
  readonly name: string;
  readonly email: string;
  /** Unix time in seconds; NaN if the date is invalid, undefined if the line has none. */
  readonly seconds: number | undefined;
  /** As written in the object, for example "+0900". */
  readonly timezone: string;
}

/** Splits a person's line as git does. Accepts any text. */
export function parsePerson(line: string): Person {
  const open = line.indexOf("<");
  if (open === -1) return { name: trimBytes(line), email: "", seconds: undefined, timezone: "" };
  const name = line.slice(0, open).replace(/ $/, "");
  const close = line.indexOf(">", open);
  if (close === -1) return { name, email: "", seconds: undefined, timezone: "" };
  // Malformed mail addresses contain more brackets. The date follows the last one.
  const [date, timezone = ""] = line
    .slice(line.lastIndexOf(">") + 1)
    .split(" ")
    .filter((word) => word !== "");
  return { name, email: line.slice(open + 1, close), seconds: date === undefined ? undefined : parseSeconds(date), timezone };
}

function parseSeconds(date: string): number {
  const seconds = /^\d+$/.test(date) ? Number(date) : Number.NaN;
  return seconds <= maxSeconds ? seconds : Number.NaN;
}
