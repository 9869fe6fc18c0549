import type { Child } from "hono/jsx";
import type { ByteString } from "../../../../base/index.ts";
import { unambiguousName } from "../../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import { pageUrl } from "../../layout/page-url.ts";
import type { Divergence } from "./divergence.ts";
import { type ListedRefs, RefTable } from "./ref-table.tsx";

interface BranchTableProps extends ListedRefs {
  readonly version: RepositoryVersion;
  /** By the full name of a branch. */
  readonly divergence: ReadonlyMap<ByteString, Divergence>;
}

/** Branches with their newest commits. */
export function BranchTable({ version, divergence, ...listed }: BranchTableProps): Child {
  const base = version.refs.get(version.head) && unambiguousName(version, version.head);
  return (
    <RefTable
      {...listed}
      columns={["Branch", "Newest commit", "When", "Compared with the default branch"]}
      last={(ref, revision) =>
        ref.name === version.head
          ? "default branch"
          : base && <a href={pageUrl(listed.repository, "compare", `${base}...${revision}`)}>{divergenceText(divergence.get(ref.name))}</a>
      }
    />
  );
}

function divergenceText(divergence: Divergence | undefined): string {
  if (!divergence) return "compare";
  const { ahead, behind, isTruncated } = divergence;
  if (isTruncated) return "more than 1000 commits apart";
  return [ahead > 0 && `${ahead} ahead`, behind > 0 && `${behind} behind`].filter(Boolean).join(", ") || "up to date";
}
