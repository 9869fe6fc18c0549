import { z } from "zod";
import { type Clock, toByteString } from "../../base/index.ts";
import type { Signature } from "../../edits/index.ts";

/** Git takes these away at both ends of a name. */
const visible = /[^\s,:;<>"\\']/;
const text = z.string().max(1000).regex(visible, "must contain more than characters that git strips");

/** The schema of a person in a request. */
export const authorShape = z
  .strictObject({
    name: text.describe("For example `Ada Lovelace`."),
    email: text.describe("For example `ada@example.com`."),
    date: z.iso.datetime({ offset: true }).optional().describe("For example `2026-03-01T09:30:00+01:00`. Default: now."),
  })
  .meta({ id: "Author", description: "The author or committer of a change." });

/** The person as a commit or tag has it. */
export function signatureBy({ name, email, date }: z.output<typeof authorShape>, clock: Clock): Signature {
  const moment = date === undefined ? clock.now() : Date.parse(date);
  const [, zone = "+00:00"] = /([+-]\d\d:\d\d)$/.exec(date ?? "") ?? [];
  return { name: toByteString(name), email: toByteString(email), date: `${Math.floor(moment / 1000)} ${zone.replace(":", "")}` };
}
