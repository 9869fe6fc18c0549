import { parsePerson } from "../../read/index.ts";
import type { DraftedCommit } from "../draft.ts";
import type { Signature } from "../signature.ts";

/** A commit's author and date, for a new commit with the same changes. An invalid date, which git would reject, is replaced. */
export function authorOf({ headers }: DraftedCommit): Signature {
  const { name, email, seconds, timezone } = parsePerson(headers.first("author") ?? "");
  return { name, email, date: `${seconds || 0} ${/^[+-]\d{4}$/.test(timezone) ? timezone : "+0000"}` };
}
