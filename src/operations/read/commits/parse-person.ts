import { trimBytes } from "../../../base/index.ts";

/** The parts of an author, committer or tagger line. The strings hold bytes. */
export interface Person {
  readonly name: string;
  readonly email: string;
  /** Unix time in seconds; NaN if the date is invalid, undefined if the line has none. */
  readonly seconds: number | undefined;
  /** As written in the object, for example "+0900". */
  readonly timezone: string;
}

const maxSeconds = 2 ** 53;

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
