import { type ByteString, trimTrailing } from "../../../base/index.ts";
import type { GitObject } from "../../../git/index.ts";
import type { Mailmap } from "./mailmap.ts";
import { objectHeaders, type Person, parsePerson } from "./object-headers.ts";

/** A commit as gRPC, the JSON API and the pages all read it. The strings hold bytes; each of them truncates and encodes in its own way. */
export interface Commit {
  readonly oid: string;
  readonly tree: string;
  readonly parents: readonly string[];
  /** After the mailmap. Undefined if the header is missing. */
  readonly author: Person | undefined;
  readonly committer: Person | undefined;
  /** The first line of the message, as in Gitaly. */
  readonly subject: ByteString;
  readonly message: ByteString;
  readonly encoding: ByteString | undefined;
  /** Not verified. */
  readonly signature: ByteString | undefined;
}

/** Parses a commit with any content, or an annotated tag, whose tagger becomes the author and committer. */
export function toCommit({ oid, content }: Pick<GitObject, "oid" | "content">, mailmap: Mailmap | undefined): Commit {
  const { first, all, message } = objectHeaders(content);
  const lineEnd = message.indexOf("\n");
  return {
    oid,
    tree: first("tree") ?? "",
    parents: all("parent"),
    author: mappedPerson(first("author") ?? first("tagger"), mailmap),
    committer: mappedPerson(first("committer") ?? first("tagger"), mailmap),
    subject: trimTrailing(lineEnd === -1 ? message : message.slice(0, lineEnd), "\r"),
    message,
    encoding: first("encoding"),
    signature: first("gpgsig") ?? first("gpgsig-sha256"),
  };
}

/** Parses the line of an author, committer or tagger, and applies the mailmap. */
export function mappedPerson(line: ByteString | undefined, mailmap: Mailmap | undefined): Person | undefined {
  if (line === undefined) return undefined;
  const person = parsePerson(line);
  return mailmap ? { ...person, ...mailmap.rewrite(person) } : person;
}
