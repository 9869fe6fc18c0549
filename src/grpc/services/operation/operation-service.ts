import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { userApplyPatch } from "./user-apply-patch.ts";
import { userCherryPick } from "./user-cherry-pick.ts";
import { userCommitFiles } from "./user-commit-files.ts";
import { userCreateBranch } from "./user-create-branch.ts";
import { userCreateTag } from "./user-create-tag.ts";
import { userDeleteBranch } from "./user-delete-branch.ts";
import { userDeleteTag } from "./user-delete-tag.ts";
import { userFFBranch } from "./user-ff-branch.ts";
import { userMergeBranch } from "./user-merge-branch.ts";
import { userMergeToRef } from "./user-merge-to-ref.ts";
import { userRebaseConfirmable } from "./user-rebase-confirmable.ts";
import { userRebaseToRef } from "./user-rebase-to-ref.ts";
import { userRevert } from "./user-revert.ts";
import { userSquash } from "./user-squash.ts";
import { userUpdateBranch } from "./user-update-branch.ts";
import { userUpdateSubmodule } from "./user-update-submodule.ts";

/** The calls of gitaly.OperationService. */
export function operationService(deps: ServicesDeps): ServiceHandlers {
  return {
    UserCreateBranch: userCreateBranch(deps),
    UserUpdateBranch: userUpdateBranch(deps),
    UserDeleteBranch: userDeleteBranch(deps),
    UserMergeBranch: userMergeBranch(deps),
    UserFFBranch: userFFBranch(deps),
    UserMergeToRef: userMergeToRef(deps),
    UserCherryPick: userCherryPick(deps),
    UserRevert: userRevert(deps),
    UserRebaseConfirmable: userRebaseConfirmable(deps),
    UserRebaseToRef: userRebaseToRef(deps),
    UserSquash: userSquash(deps),
    UserCreateTag: userCreateTag(deps),
    UserDeleteTag: userDeleteTag(deps),
    UserCommitFiles: userCommitFiles(deps),
    UserApplyPatch: userApplyPatch(deps),
    UserUpdateSubmodule: userUpdateSubmodule(deps),
  };
}
