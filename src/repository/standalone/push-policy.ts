import type { CheckedPush, Git } from "../../git/index.ts";
import { hiddenRefMatcher, isZeroOid, type RefUpdate } from "../../refs/index.ts";
import type { DiskView } from "./disk-repository.ts";
import { hideRefsValues } from "./hidden-refs.ts";

/** Finds the updates that the repository's configuration forbids. The reasons are those of `git receive-pack`. */
export async function forbiddenUpdates(
  git: Git,
  view: DiskView,
  push: CheckedPush,
  quarantineDir: string,
  signal: AbortSignal,
): Promise<ReadonlyMap<RefUpdate, string>> {
  const find = (name: string) => view.config.entries.findLast((candidate) => candidate.name === name);
  const isOn = (name: string) => {
    const entry = find(name);
    return entry !== undefined && (entry.value === undefined || /^(?:true|yes|on|[1-9]\d*)$/i.test(entry.value));
  };
  const isHidden = hiddenRefMatcher(hideRefsValues(view.config.entries, "receive"));
  const denyDeletes = isOn("receive.denydeletes");
  const denyRewinds = isOn("receive.denynonfastforwards");
  // A push does not change the files of a work tree, whose owner would then commit the opposite of the push.
  const hasWorkTree = find("core.bare") !== undefined && !isOn("core.bare");
  const protectsWorkTree = hasWorkTree && !/^(?:ignore|warn|false|no|off|0)$/i.test(find("receive.denycurrentbranch")?.value ?? "");
  const forbidden = new Map<RefUpdate, string>();
  for (const update of push.commands) {
    const { ref, oldOid, newOid } = update;
    const [creates, deletes] = [isZeroOid(oldOid), isZeroOid(newOid)];
    if (isHidden?.(ref)) forbidden.set(update, deletes ? "deny deleting a hidden ref" : "deny updating a hidden ref");
    else if (protectsWorkTree && ref === view.head) forbidden.set(update, "branch is currently checked out");
    else if (denyDeletes && deletes && ref.startsWith("refs/heads/")) forbidden.set(update, "deletion prohibited");
    else if (denyRewinds && !creates && !deletes && ref.startsWith("refs/heads/")) {
      if (!(await git.isAncestor(view, quarantineDir, { older: oldOid, newer: newOid }, signal))) forbidden.set(update, "non-fast-forward");
    }
  }
  return forbidden;
}
