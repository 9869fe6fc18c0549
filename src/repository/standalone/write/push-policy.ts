import type { Git } from "../../../git/index.ts";
import {
  forbiddenUpdates,
  hiddenRefMatcher,
  isZeroOid,
  otherRejection,
  type PushRestrictions,
  type RefUpdate,
  type Rejection,
} from "../../../refs/index.ts";
import { originRules, type WriteRequest } from "../../write/write-request.ts";
import { hideRefsValues, type RepositoryConfig } from "../config-reader.ts";
import type { DiskView } from "../disk-repository.ts";
import { protectedBranchesOf } from "../protection-config.ts";

export interface PushPolicyDeps {
  readonly git: Git;
  /** The node's restrictions, which add to those of each repository. Default: none. */
  readonly pushRestrictions?: PushRestrictions | undefined;
}

/** Finds the updates that the repository's configuration or the node's forbids. The symbolic refs of `push` must be dereferenced. */
export async function policyRejections(
  { git, pushRestrictions }: PushPolicyDeps,
  view: DiskView,
  push: WriteRequest,
  quarantineDir: string,
  signal: AbortSignal,
): Promise<ReadonlyMap<RefUpdate, Rejection>> {
  const { config, symbolicRefs } = view;
  const restrictions = {
    denyDeletes: pushRestrictions?.denyDeletes || isOn(config, "receive.denydeletes"),
    denyNonFastForwards: pushRestrictions?.denyNonFastForwards || isOn(config, "receive.denynonfastforwards"),
  };
  const rules = {
    protectedBranches: protectedBranchesOf(config),
    symbolicRefs,
    restrictions: originRules[push.origin].restrictions ? restrictions : undefined,
  };
  const forbidden = await forbiddenUpdates(push.commands, rules, async (update) =>
    (await git.quarantine(view, { dir: quarantineDir }, signal)).isFastForward(update, signal),
  );
  const receivePackRejection = originRules[push.origin].receivePackRules ? receivePackRules(view) : undefined;
  const rejections = new Map<RefUpdate, Rejection>();
  for (const update of push.commands) {
    const rejection = receivePackRejection?.(update) ?? forbidden.get(update.ref);
    if (rejection) rejections.set(update, rejection);
  }
  return rejections;
}

/** The rules that only pushes are subject to. The reasons are those of `git receive-pack`. */
function receivePackRules({ config, head }: DiskView): (update: RefUpdate) => Rejection | undefined {
  const isHidden = hiddenRefMatcher(hideRefsValues(config.entries, "receive"));
  // A push does not change the files of a work tree, whose owner would then commit the opposite of the push.
  const hasWorkTree = find(config, "core.bare") !== undefined && !isOn(config, "core.bare");
  const protectsWorkTree = hasWorkTree && !/^(?:ignore|warn|false|no|off|0)$/i.test(find(config, "receive.denycurrentbranch")?.value ?? "");
  return ({ ref, newOid }) => {
    if (isHidden?.(ref)) return otherRejection(isZeroOid(newOid) ? "deny deleting a hidden ref" : "deny updating a hidden ref");
    return protectsWorkTree && ref === head ? otherRejection("branch is currently checked out") : undefined;
  };
}

function find({ entries }: RepositoryConfig, name: string): RepositoryConfig["entries"][number] | undefined {
  return entries.findLast((entry) => entry.name === name);
}

function isOn(config: RepositoryConfig, name: string): boolean {
  const entry = find(config, name);
  return entry !== undefined && (entry.value === undefined || /^(?:true|yes|on|[1-9]\d*)$/i.test(entry.value));
}
