import * as z from "zod";
import { type Clock, toByteString } from "../../../base/index.ts";
import type { Signature } from "../../../operations/write/index.ts";

/** Matches a character that git does not strip from the ends of a name. */
const visible = /[^\s,:;<>"\\']/;
const text = z.string().max(1000).regex(visible, "must contain more than characters that git strips");

/** The schema of a person in a request. */
export const authorSchema = z
  .strictObject({
    name: text.describe("For example `Ada Lovelace`."),
    email: text.describe("For example `ada@example.com`."),
    date: z.iso.datetime({ offset: true }).optional().describe("For example `2026-03-01T09:30:00+01:00`. Default: now."),
  })
  .meta({ id: "Author", description: "The author or committer of a change." });

/** Converts a person to the signature of a commit or tag. */
export function toSignature({ name, email, date }: z.output<typeof authorSchema>, clock: Clock): Signature {
  const timeMs = date === undefined ? clock.now() : Date.parse(date);
  const [, zone = "+00:00"] = /([+-]\d\d:\d\d)$/.exec(date ?? "") ?? [];
  return { name: toByteString(name), email: toByteString(email), date: `${Math.floor(timeMs / 1000)} ${zone.replace(":", "")}` };
}
