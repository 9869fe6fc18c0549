import { trimTrailing } from "../../../base/index.ts";
import { type Mailmap, mapAhead, mappedPerson, objectHeaders, readMailmap } from "../../../operations/read/index.ts";
import type { Tag } from "../../../proto/gen/gitaly/Tag.ts";
import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { commitAuthor, parseCommit, signatureTypeOf } from "../commit/parse-commit.ts";
import { readTarget } from "./read-target.ts";

/** Tag messages in responses are truncated to this size. */
const maxMessageBytes = 10 * 1024;
const prefix = "refs/tags/";

/** Reads tags as Gitaly's messages, in the order of `refs`. Errors: `corrupt` if a tag's object is missing. */
export async function* readTags(version: RepositoryVersion, refs: readonly RefEntry[], signal: AbortSignal): AsyncGenerator<Tag> {
  if (refs.length === 0) return;
  const mailmap = await readMailmap(version, signal);
  yield* mapAhead(refs, (ref) => readTag(version, ref, mailmap, signal));
}

async function readTag(version: RepositoryVersion, ref: RefEntry, mailmap: Mailmap | undefined, signal: AbortSignal): Promise<Tag> {
  // A tag can point at a blob of any size, which is not read.
  const [commit, tag] = await Promise.all([
    readTarget(version, ref, signal),
    ref.peeled === undefined ? undefined : version.readObject(ref.oid, {}, signal),
  ]);
  return {
    name: Buffer.from(ref.name.startsWith(prefix) ? ref.name.slice(prefix.length) : ref.name, "latin1"),
    id: ref.oid,
    targetCommit: commit ? parseCommit(commit.oid, commit.content, { mailmap }) : null,
    ...(tag?.type === "tag" ? annotationOf(tag.content, mailmap) : {}),
  };
}

function annotationOf(content: Uint8Array, mailmap: Mailmap | undefined): Partial<Tag> {
  const headers = objectHeaders(content);
  const message = trimTrailing(headers.message, "\n");
  const signature = message.indexOf("-----BEGIN");
  return {
    message: Buffer.from(message.slice(0, maxMessageBytes), "latin1"),
    messageSize: String(message.length),
    tagger: commitAuthor(mappedPerson(headers.first("tagger"), mailmap)),
    signatureType: signatureTypeOf(signature > 0 ? message.slice(signature) : undefined),
  };
}
