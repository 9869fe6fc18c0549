import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { deleteRefs } from "./delete-refs.ts";
import { findAllBranches } from "./find-all-branches.ts";
import { findAllRemoteBranches } from "./find-all-remote-branches.ts";
import { findAllTags } from "./find-all-tags.ts";
import { findBranch } from "./find-branch.ts";
import { findDefaultBranchName } from "./find-default-branch-name.ts";
import { findLocalBranches } from "./find-local-branches.ts";
import { findRefsByOid } from "./find-refs-by-oid.ts";
import { findTag } from "./find-tag.ts";
import { getTagMessages } from "./get-tag-messages.ts";
import { getTagSignatures } from "./get-tag-signatures.ts";
import { listBranchNamesContainingCommit } from "./list-branch-names-containing-commit.ts";
import { listRefs } from "./list-refs.ts";
import { listTagNamesContainingCommit } from "./list-tag-names-containing-commit.ts";
import { refExists } from "./ref-exists.ts";
import { updateReferences } from "./update-references.ts";

/** The calls of gitaly.RefService. */
export function refService(deps: ServicesDeps): ServiceHandlers {
  return {
    FindDefaultBranchName: findDefaultBranchName(deps),
    ListRefs: listRefs(deps),
    FindAllBranches: findAllBranches(deps),
    FindAllRemoteBranches: findAllRemoteBranches(deps),
    FindAllTags: findAllTags(deps),
    FindBranch: findBranch(deps),
    FindLocalBranches: findLocalBranches(deps),
    FindRefsByOID: findRefsByOid(deps),
    FindTag: findTag(deps),
    GetTagMessages: getTagMessages(deps),
    GetTagSignatures: getTagSignatures(deps),
    ListBranchNamesContainingCommit: listBranchNamesContainingCommit(deps),
    ListTagNamesContainingCommit: listTagNamesContainingCommit(deps),
    RefExists: refExists(deps),
    DeleteRefs: deleteRefs(deps),
    UpdateReferences: updateReferences(deps),
  };
}
