import type { RepositoryVersion } from "../../repository/index.ts";

/** Each tip costs git time, and a few suffice to exclude most of what the repository has. */
const maxTips = 1000;
/** Bounds the scan if many refs share few commits. */
const maxScannedRefs = 10_000;

/** Commits that a repository has with their full history, so that a pack for it can exclude them. */
export function knownTips({ refs }: Pick<RepositoryVersion, "refs">): ReadonlySet<string> {
  const tips = new Set<string>();
  let scanned = 0;
  for (const { oid } of refs.withPrefix("refs/")) if (tips.add(oid).size === maxTips || ++scanned === maxScannedRefs) break;
  return tips;
}
