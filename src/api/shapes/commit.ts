import { z } from "zod";
import type { Commit, Person } from "../../content/index.ts";
import { shownText, textShape } from "./text.ts";

/** Longer texts are cut. */
const maxSubjectBytes = 1000;
/** Messages are cut after this. */
export const maxMessageBytes = 64 * 1024;

/** The schema of a person. */
export const personShape = z
  .object({
    ...textShape("name", "The name."),
    ...textShape("email", "The email address."),
    date: z
      .string()
      .nullable()
      .describe("With the person's UTC offset, for example `2026-03-01T09:30:00+01:00`. Null if git cannot parse it."),
  })
  .meta({ id: "Person", description: "An author, committer or tagger, with a timestamp. The default branch's `.mailmap` applies." });

const oid = z.string().regex(/^(?:[0-9a-f]{40}|[0-9a-f]{64})$/);

/** The schema of an object id. */
export function oidShape(meaning: string): z.ZodString {
  return oid.describe(meaning);
}

const shortShape = {
  id: oidShape("The commit's id."),
  tree: oidShape("The id of its root tree."),
  parents: z.array(oidShape("A commit's id.")).describe("The parent commits. A merge has several, a root commit none."),
  author: personShape,
  committer: personShape,
  ...textShape("subject", `The first line of the message, up to ${maxSubjectBytes} bytes.`),
};

/** The schema of a commit in a list. */
export const listedCommitShape = z.object(shortShape).meta({ id: "ListedCommit", description: "A commit without its message." });

/** The schema of a commit. */
export const commitShape = z
  .object({ ...shortShape, ...textShape("message", "The whole message, up to 64 KiB.") })
  .meta({ id: "Commit", description: "A commit." });

/** A commit as a list has it. */
export function listedCommit({ oid, tree, parents, author, committer, subject }: Commit): z.input<typeof listedCommitShape> {
  return {
    id: oid,
    tree,
    parents: [...parents],
    author: shownPerson(author),
    committer: shownPerson(committer),
    ...shownText("subject", subject.slice(0, maxSubjectBytes)),
  };
}

/** A commit with its message. */
export function wholeCommit(commit: Commit): z.input<typeof commitShape> {
  return { ...listedCommit(commit), ...shownText("message", commit.message.slice(0, maxMessageBytes)) };
}

/** An author, committer or tagger. A missing one has empty fields. */
export function shownPerson({ name = "", email = "", seconds, timezone = "" }: Partial<Person> = {}): z.input<typeof personShape> {
  return { ...shownText("name", name), ...shownText("email", email), date: shownDate(seconds, timezone) };
}

function shownDate(seconds: number | undefined, timezone: string): string | null {
  const [, sign, hours = "0", minutes = "0"] = /^([+-])(\d\d)(\d\d)$/.exec(timezone) ?? [];
  if (seconds === undefined || sign === undefined || Number(hours) > 23 || Number(minutes) > 59) return null;
  const offset = (sign === "-" ? -60 : 60) * (Number(hours) * 60 + Number(minutes));
  const date = new Date((seconds + offset) * 1000);
  const isShort = !Number.isNaN(date.getTime()) && date.getUTCFullYear() <= 9999;
  return isShort ? `${date.toISOString().slice(0, 19)}${sign}${hours}:${minutes}` : null;
}
