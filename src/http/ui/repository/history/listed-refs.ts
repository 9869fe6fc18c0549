import type { ByteString } from "../../../../base/index.ts";
import { mapAhead, readMailmap, toCommit, unambiguousName } from "../../../../operations/read/index.ts";
import type { RefEntry } from "../../../../refs/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import { namesCommit } from "../revision-names.ts";
import { type FormattedCommit, formatCommit } from "./formatted-commit.ts";

/** A branch or tag, with the commit or the annotated tag that it names. */
export interface ListedRef {
  readonly ref: RefEntry;
  /** Undefined if it names something else, such as a file. */
  readonly object: FormattedCommit | undefined;
  /** Its name in links. Undefined if it does not lead to a commit, and so has no pages. */
  readonly revision: ByteString | undefined;
}

/** Larger commits and tags are listed without their message. */
const maxObjectBytes = 1024 * 1024;

/** Reads the objects that branches and tags point to. */
export async function listedRefs(
  version: RepositoryVersion,
  refs: readonly RefEntry[],
  signal: AbortSignal,
): Promise<readonly ListedRef[]> {
  const mailmap = await readMailmap(version, signal);
  const read = async (ref: RefEntry): Promise<ListedRef> => {
    const info = await version.describeObject(ref.oid, {}, signal);
    const isReadable = (info?.type === "commit" || info?.type === "tag") && info.sizeBytes <= maxObjectBytes;
    const object = isReadable ? await version.readObject(ref.oid, {}, signal) : undefined;
    const revision = (await namesCommit(version, ref, signal)) ? unambiguousName(version, ref.name) : undefined;
    return { ref, revision, object: object && formatCommit(toCommit(object, mailmap)) };
  };
  const listed: ListedRef[] = [];
  for await (const one of mapAhead(refs, read)) listed.push(one);
  return listed;
}
