import type { Child } from "hono/jsx";
import { type ByteString, toByteString } from "../../../../base/index.ts";
import { unambiguousName } from "../../../../operations/read/index.ts";
import { readPolicy } from "../../../../policy/admission/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import { responseFrom, type WebRequest, type WebResponse } from "../../../site/index.ts";
import { streamedResponse } from "../../layout/document.tsx";
import { PageLinks, pageStart } from "../../layout/page-links.tsx";
import { pageUrl } from "../../layout/page-url.ts";
import type { Page, PagesDeps } from "../../page.ts";
import { RepositoryFrame } from "../repository-frame.tsx";
import { openView, type PageLocation } from "../repository-view.ts";
import { type Divergence, divergenceOf } from "./divergence.ts";
import { findRefs } from "./find-refs.ts";
import { listedRefs } from "./listed-refs.ts";
import { type ListedRefs, RefTable } from "./ref-table.tsx";

interface BranchTableProps extends ListedRefs {
  readonly version: RepositoryVersion;
  /** By the full name of a branch. */
  readonly divergence: ReadonlyMap<ByteString, Divergence>;
}

const pageSize = 50;

type Kind = "branches" | "tags";
const prefixes = { branches: "refs/heads/", tags: "refs/tags/" } as const;

/** The page of all branches, or of all tags. */
export function refsPage(kind: Kind): Page {
  return {
    policy: readPolicy(kind === "branches" ? "RefService/FindLocalBranches" : "RefService/FindAllTags"),
    serve: async (request: WebRequest, _rest: string, deps: PagesDeps): Promise<WebResponse> =>
      await responseFrom(await openView(request, "", deps), async (view) => {
        const { repository } = view;
        const title = `${kind === "branches" ? "Branches" : "Tags"} · ${repository.relativePath}`;
        return streamedResponse({ title, repository }, refsParts(kind, view, request, deps));
      }),
  };
}

async function* refsParts(kind: Kind, view: PageLocation, { query, signal }: WebRequest, deps: PagesDeps): AsyncGenerator<Child> {
  const { repository, version } = view;
  const search = (query.get("search") ?? "").slice(0, 200);
  const start = pageStart(query);
  const [singular, Title] = kind === "branches" ? (["branch", "Branches"] as const) : (["tag", "Tags"] as const);
  yield (
    <RepositoryFrame repository={repository} tab={Title}>
      <div class="bar">
        <h1>{Title}</h1>
        <form class="search" action={pageUrl(repository, kind)}>
          <input type="search" name="search" value={search} aria-label={`Part of a ${singular}'s name`} />
          <button type="submit">Search</button>
        </form>
      </div>
    </RepositoryFrame>
  );
  // The default branch is listed first.
  const top = kind === "branches" && search === "" ? version.refs.get(version.head) : undefined;
  const refQuery = { prefix: prefixes[kind], search: toByteString(search), except: top?.name, start, count: pageSize };
  const { refs, total, isByDate } = await findRefs(version, refQuery, signal);
  const listed = await listedRefs(version, top && start === 0 ? [top, ...refs] : refs, signal);
  const shared = { repository, nowMs: deps.clock.now(), refs: listed };
  if (listed.length === 0) yield <p>{search === "" ? `There is no ${singular}.` : `No ${singular} matches.`}</p>;
  else if (kind === "tags") yield <TagTable {...shared} />;
  else yield <BranchTable {...shared} version={version} divergence={await divergenceOf(version, refs, deps, signal)} />;
  if (!isByDate) yield <p class="quiet">There are {total}, sorted by name.</p>;
  const links = { url: pageUrl(repository, kind), query: search === "" ? {} : { search } };
  yield <PageLinks {...links} start={start} pageSize={pageSize} hasMore={start + pageSize < total} />;
}

/** Tags with their messages, and downloads of their files. */
function TagTable(listed: ListedRefs): Child {
  return (
    <RefTable
      {...listed}
      columns={["Tag", "Message", "When", "Download"]}
      last={({ name }) =>
        // With the full name, a copied link stays right if a branch of the same name is created later.
        ["tar.gz", "zip"].map((format) => (
          <>
            <a href={pageUrl(listed.repository, "archive", `${name}.${format}`)}>{format}</a>{" "}
          </>
        ))
      }
    />
  );
}

/** Branches with their newest commits. */
function BranchTable({ version, divergence, ...listed }: BranchTableProps): Child {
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
