import type { ByteString } from "../../../base/index.ts";
import { decodeText } from "../../../operations/read/index.ts";
import type { RefEntry, RefView } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { plainText } from "../layout/plain-text.ts";

/** The first `max` refs whose names start with `prefix`. */
export function firstRefs(refs: Pick<RefView, "withPrefix">, prefix: ByteString, max: number): readonly RefEntry[] {
  const found: RefEntry[] = [];
  for (const ref of refs.withPrefix(prefix)) {
    if (found.push(ref) === max) break;
  }
  return found;
}

/** Whether a ref leads to a commit. A tag may also point to a tree or a blob, which has no pages. */
export async function namesCommit(version: RepositoryVersion, { name, oid, peeled }: RefEntry, signal: AbortSignal): Promise<boolean> {
  return name.startsWith("refs/heads/") || (await version.describeObject(peeled ?? oid, { as: "commit" }, signal)) !== undefined;
}

/** The name of a branch or tag, or an abbreviated commit id. */
export function shortRevision(revision: ByteString): string {
  return /^[0-9a-f]{40,64}$/.test(revision) ? revision.slice(0, 10) : plainText(decodeText(revision));
}
