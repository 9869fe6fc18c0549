import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkObjectsExist } from "./check-objects-exist.ts";
import { commitIsAncestor } from "./commit-is-ancestor.ts";
import { commitLanguages } from "./commit-languages.ts";
import { commitStats } from "./commit-stats.ts";
import { commitsByMessage } from "./commits-by-message.ts";
import { countCommits } from "./count-commits.ts";
import { countDivergingCommits } from "./count-diverging-commits.ts";
import { filterShasWithSignatures } from "./filter-shas-with-signatures.ts";
import { findAllCommits } from "./find-all-commits.ts";
import { findCommit } from "./find-commit.ts";
import { findCommits } from "./find-commits.ts";
import { getCommitMessages } from "./get-commit-messages.ts";
import { getCommitSignatures } from "./get-commit-signatures.ts";
import { getTreeEntries } from "./get-tree-entries.ts";
import { lastCommitForPath } from "./last-commit-for-path.ts";
import { listAllCommits } from "./list-all-commits.ts";
import { listCommits } from "./list-commits.ts";
import { listCommitsByOid } from "./list-commits-by-oid.ts";
import { listCommitsByRefName } from "./list-commits-by-ref-name.ts";
import { listFiles } from "./list-files.ts";
import { listLastCommitsForTree } from "./list-last-commits-for-tree.ts";
import { rawBlame } from "./raw-blame.ts";
import { treeEntry } from "./tree-entry.ts";

/** The calls of gitaly.CommitService. */
export function commitService(deps: ServicesDeps): ServiceHandlers {
  return {
    CheckObjectsExist: checkObjectsExist(deps),
    CommitIsAncestor: commitIsAncestor(deps),
    CommitLanguages: commitLanguages(deps),
    CommitsByMessage: commitsByMessage(deps),
    CountCommits: countCommits(deps),
    CountDivergingCommits: countDivergingCommits(deps),
    FilterShasWithSignatures: filterShasWithSignatures(deps),
    FindAllCommits: findAllCommits(deps),
    FindCommit: findCommit(deps),
    FindCommits: findCommits(deps),
    GetCommitMessages: getCommitMessages(deps),
    GetCommitSignatures: getCommitSignatures(deps),
    LastCommitForPath: lastCommitForPath(deps),
    ListCommits: listCommits(deps),
    ListAllCommits: listAllCommits(deps),
    ListCommitsByOid: listCommitsByOid(deps),
    ListCommitsByRefName: listCommitsByRefName(deps),
    ListLastCommitsForTree: listLastCommitsForTree(deps),
    CommitStats: commitStats(deps),
    RawBlame: rawBlame(deps),
    TreeEntry: treeEntry(deps),
    GetTreeEntries: getTreeEntries(deps),
    ListFiles: listFiles(deps),
  };
}
