import { CodedError } from "../base/index.ts";
import { isZeroOid, type RefUpdate } from "../refs/index.ts";
import type { RepositoryVersion } from "./repository-version.ts";

/** A walk over new history stops at these tips, and at the old values of the refs. */
const maxKnownTips = 200;

/** Checks connectivity: a previously unreachable object may have lost part of its history. Errors: `failed_precondition` in that case. */
export async function checkHistory(
  base: RepositoryVersion,
  updates: readonly Pick<RefUpdate, "oldOid" | "newOid">[],
  signal: AbortSignal,
): Promise<void> {
  const known = new Set(updates.map(({ oldOid }) => oldOid).filter((oid) => !isZeroOid(oid)));
  const head = base.refs.get(base.head);
  if (head) known.add(head.oid);
  const enough = known.size + maxKnownTips;
  for (const branch of base.refs.withPrefix("refs/heads/")) {
    if (known.size >= enough) break;
    known.add(branch.oid);
  }
  const wanted = new Set(updates.map(({ newOid }) => newOid).filter((oid) => !isZeroOid(oid) && !known.has(oid)));
  if (wanted.size === 0) return;
  const input = `${[...wanted, ...[...known].map((tip) => `^${tip}`)].join("\n")}\n`;
  try {
    for await (const _nothing of base.output({ command: "rev-list", flags: ["--objects", "--stdin", "--quiet"], input }, signal));
  } catch (error) {
    if (!CodedError.is(error, "git_failed")) throw error;
    throw new CodedError(
      "failed_precondition",
      "a part of the revision's history is missing",
      { oids: [...wanted].slice(0, 10) },
      { cause: error },
    );
  }
}
