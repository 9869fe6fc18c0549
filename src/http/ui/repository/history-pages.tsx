import { readPolicy, unlimitedRead } from "../../../policy/admission/index.ts";
import type { Pages } from "../page.ts";
import { changesPage } from "./history/changes-page.tsx";
import { commitPage } from "./history/commit-page.tsx";
import { commitsPage } from "./history/commits-page.tsx";
import { comparePage } from "./history/compare-page.tsx";
import { refsPage } from "./history/refs-page.tsx";

/** The pages about a repository's history. */
export const historyPages: Pages = {
  commits: { policy: readPolicy("CommitService/ListCommits"), serve: commitsPage },
  commit: { policy: readPolicy("DiffService/CommitDiff"), serve: commitPage },
  compare: { policy: readPolicy("DiffService/CommitDiff"), serve: comparePage },
  branches: refsPage("branches"),
  tags: refsPage("tags"),
  changes: { policy: unlimitedRead, serve: changesPage },
};
