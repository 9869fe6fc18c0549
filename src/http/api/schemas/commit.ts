import * as z from "zod";
import { type Clock, toByteString } from "../../../base/index.ts";
import { type Commit, type CommitDecoder, commitDecoder, type Person } from "../../../operations/read/index.ts";
import type { Signature } from "../../../operations/write/index.ts";
import { formatText, textSchema } from "./text.ts";

/** Matches a character that git does not strip from the ends of a name. */
const visible = /[^\s,:;<>"\\']/;
const text = z.string().max(1000).regex(visible, "must contain more than characters that git strips");

/** Longer subjects are truncated. */
const maxSubjectBytes = 1000;
/** Longer messages are truncated. */
export const maxMessageBytes = 64 * 1024;

/** The schema of a person. */
export const personSchema = z
  .object({
    ...textSchema("name", "The name."),
    ...textSchema("email", "The email address."),
    date: z
      .string()
      .nullable()
      .describe("With the person's UTC offset, for example `2026-03-01T09:30:00+01:00`. Null if git cannot parse it."),
  })
  .meta({ id: "Person", description: "An author, committer or tagger, with a timestamp. The default branch's `.mailmap` applies." });

const oid = z.string().regex(/^(?:[0-9a-f]{40}|[0-9a-f]{64})$/);

/** The schema of an object id. */
export function oidSchema(description: string): z.ZodString {
  return oid.describe(description);
}

const summaryFields = {
  id: oidSchema("The commit's id."),
  tree: oidSchema("The id of its root tree."),
  parents: z.array(oidSchema("A commit's id.")).describe("The parent commits. A merge has several, a root commit none."),
  author: personSchema,
  committer: personSchema,
  ...textSchema("subject", `The first line of the message, up to ${maxSubjectBytes} bytes.`),
};

/** The schema of a commit in a list. */
export const listedCommitSchema = z.object(summaryFields).meta({ id: "ListedCommit", description: "A commit without its message." });

/** The schema of a commit. */
export const commitSchema = z
  .object({ ...summaryFields, ...textSchema("message", "The whole message, up to 64 KiB.") })
  .meta({ id: "Commit", description: "A commit." });

/** A commit as a list has it. */
export function formatListedCommit(commit: Commit): z.input<typeof listedCommitSchema> {
  const { oid, tree, parents, author, committer, subject } = commit;
  const decoder = commitDecoder(commit);
  return {
    id: oid,
    tree,
    parents: [...parents],
    author: formatPerson(author, decoder),
    committer: formatPerson(committer, decoder),
    ...formatText("subject", subject.slice(0, maxSubjectBytes), decoder.message),
  };
}

/** A commit with its message. */
export function formatCommit(commit: Commit): z.input<typeof commitSchema> {
  return { ...formatListedCommit(commit), ...formatMessage(commit) };
}

/** The message of a commit or annotated tag. */
export function formatMessage(commit: Commit): Pick<z.input<typeof commitSchema>, "message" | "message_base64"> {
  return formatText("message", commit.message.slice(0, maxMessageBytes), commitDecoder(commit).message);
}

/** An author, committer or tagger. A missing one has empty fields. */
export function formatPerson(person: Person | undefined, decoder: CommitDecoder): z.input<typeof personSchema> {
  const { name = "", email = "", seconds, timezone = "" } = person ?? {};
  return {
    ...formatText("name", name, decoder.identity),
    ...formatText("email", email, decoder.identity),
    date: formatDate(seconds, timezone),
  };
}

function formatDate(seconds: number | undefined, timezone: string): string | null {
  const [, sign, hours = "0", minutes = "0"] = /^([+-])(\d\d)(\d\d)$/.exec(timezone) ?? [];
  if (seconds === undefined || sign === undefined || Number(hours) > 23 || Number(minutes) > 59) return null;
  const offset = (sign === "-" ? -60 : 60) * (Number(hours) * 60 + Number(minutes));
  const date = new Date((seconds + offset) * 1000);
  const isInRange = !Number.isNaN(date.getTime()) && date.getUTCFullYear() <= 9999;
  return isInRange ? `${date.toISOString().slice(0, 19)}${sign}${hours}:${minutes}` : null;
}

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
