import { trimTrailing } from "../../../base/index.ts";
import { type Mailmap, mappedPerson, objectHeaders, readMailmap } from "../../../operations/read/index.ts";
import type { Tag } from "../../../proto/gen/gitaly/Tag.ts";
import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { commitAuthor, parseCommit, signatureTypeOf } from "../commit/parse-commit.ts";
import { type RefTarget, readTargets } from "./read-targets.ts";

/** Tag messages in responses are truncated to this size. */
const maxMessageBytes = 10 * 1024;
const prefix = "refs/tags/";

/** Reads tags as Gitaly's messages, in the order of `refs`, in batches. Errors: `corrupt` if a tag's object is missing. */
export async function* readTags(
  version: RepositoryVersion,
  refs: readonly RefEntry[],
  signal: AbortSignal,
): AsyncGenerator<readonly Tag[]> {
  if (refs.length === 0) return;
  const mailmap = await readMailmap(version, signal);
  for await (const targets of readTargets(version, refs, { withTags: true }, signal)) yield targets.map((target) => tagOf(target, mailmap));
}

function tagOf({ ref, commit, tag }: RefTarget, mailmap: Mailmap | undefined): Tag {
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
