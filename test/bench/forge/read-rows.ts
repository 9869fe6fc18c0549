import type { Response } from "./api-server.ts";
import type { Row, Trial } from "./row.ts";
import type { Samples } from "./samples.ts";

const bytes = (text: string) => Buffer.from(text);
const lines = (values: readonly unknown[]) => values.map((value) => `${value}\n`).join("");
const commitIds = ({ commits = [] }: Response) => lines(commits.map(({ id }: Response) => id));

function trial(method: string, request: object, args: readonly string[], asGit?: Trial["asGit"]): Trial {
  return { send: (server) => server.call(method, request), git: [{ args }], ...(asGit && { asGit }) };
}

/** The small reads of one page. */
export function pageRow(samples: Samples): Row {
  const small = [
    () => findCommit(samples),
    () => treeEntry(samples),
    () => findCommit(samples),
    () => listRefs(samples),
    () => treeEntries(samples),
  ];
  const next = () => inSequence(Array.from({ length: 6 }, () => small.map((make) => make())).flat());
  return { name: "page of 30 sequential RPCs", count: 7, next };
}

/** The reads behind the pages of a forge. */
export function readRows(samples: Samples): readonly Row[] {
  // Each commit follows the one before, as on a branch that gets pushes.
  const languageCommits = samples.mainline.slice(0, 20);
  const nextLanguages = () => languages(languageCommits.pop() ?? (samples.mainline[0] as string));
  return [
    { name: "FindCommit", count: 300, warmUp: 3000, next: () => findCommit(samples) },
    { name: "TreeEntry", count: 150, warmUp: 500, next: () => treeEntry(samples) },
    { name: "GetTreeEntries", count: 40, warmUp: 100, next: () => treeEntries(samples) },
    { name: "ListRefs", count: 30, warmUp: 100, next: () => listRefs(samples) },
    pageRow(samples),
    { name: "ListLastCommitsForTree", count: 9, warmUp: 2, next: () => lastCommits(samples) },
    { name: "LastCommitForPath", count: 30, warmUp: 100, next: () => lastCommit(samples) },
    { name: "FindCommits with path", count: 15, warmUp: 5, next: () => history(samples) },
    { name: "CountCommits", count: 20, next: () => count(samples.newerCommit()) },
    { name: "CountCommits with path", count: 11, warmUp: 3, next: () => count(samples.recent().oid, samples.file()) },
    { name: "CommitIsAncestor", count: 30, warmUp: 100, next: () => isAncestor(samples) },
    { name: "FindMergeBase", count: 30, warmUp: 100, next: () => mergeBase(samples) },
    { name: "RawBlame", count: 11, warmUp: 2, next: () => blame(samples) },
    { name: "CommitDiff", count: 60, warmUp: 400, next: () => diff(samples) },
    { name: "CommitLanguages, first", count: 1, warmUp: 0, next: nextLanguages },
    { name: "CommitLanguages, next commit", count: 15, warmUp: 4, next: nextLanguages },
    { name: "SearchFilesByContent", count: 7, warmUp: 1, next: () => search(samples) },
    { name: "FindAllTags, sorted", count: 20, next: () => allTags() },
  ];
}

function findCommit(samples: Samples): Trial {
  const oid = samples.commit();
  const asGit = ({ commit }: Response) => `${commit.treeId} ${commit.parentIds.join(" ")}\n`;
  return trial("CommitService/FindCommit", { revision: bytes(oid) }, ["log", "-1", "--format=%T %P", oid], asGit);
}

function treeEntry(samples: Samples): Trial {
  const [{ oid }, path] = [samples.recent(), samples.file()];
  const asGit = ({ data }: Response) => data.toString("latin1");
  return trial("CommitService/TreeEntry", { revision: bytes(oid), path: bytes(path) }, ["cat-file", "blob", `${oid}:${path}`], asGit);
}

function treeEntries(samples: Samples): Trial {
  const [{ oid }, path] = [samples.recent(), samples.directory().slice(0, -1)];
  const request = { revision: bytes(oid), path: bytes(path || "."), skipFlatPaths: true };
  const asGit = ({ entries }: Response) => lines(entries.map((entry: Response) => entry["oid"]));
  const listing = trial("CommitService/GetTreeEntries", request, ["ls-tree", "--object-only", `${oid}:${path}`], asGit);
  return { ...listing, compared: ({ entries }) => entries };
}

function listRefs(samples: Samples): Trial {
  const patterns = ["refs/heads/", samples.tagPattern()];
  const asGit = ({ references }: Response) => lines(references.map(({ target, name }: Response) => `${target} ${name}`));
  const args = ["for-each-ref", "--format=%(objectname) %(refname)", ...patterns];
  return { ...trial("RefService/ListRefs", { patterns: patterns.map(bytes) }, args, asGit), compared: ({ references }) => references };
}

function inSequence(trials: readonly Trial[]): Trial {
  return {
    git: trials.flatMap(({ git }) => git),
    send: async (server) => {
      const responses: (() => Response)[] = [];
      for (const { send } of trials) responses.push(await send(server));
      return () => ({ all: responses.map((decode, at) => trials[at]?.compared?.(decode()) ?? decode()) });
    },
  };
}

function lastCommits(samples: Samples): Trial {
  const [{ oid }, path] = [samples.recent(), samples.directory()];
  const page = samples.entriesOf(oid, path).slice(0, 25);
  return {
    send: (server) => server.call("CommitService/ListLastCommitsForTree", { revision: oid, path: bytes(path || "/"), limit: 25 }),
    git: page.map((entry) => ({ args: ["rev-list", "-1", oid, "--", entry] })),
    asGit: ({ commits }) => lines(commits.map(({ commit }: Response) => commit.id)),
  };
}

function lastCommit(samples: Samples): Trial {
  const [{ oid }, path] = [samples.recent(), samples.file()];
  const asGit = ({ commit }: Response) => `${commit.id}\n`;
  return trial("CommitService/LastCommitForPath", { revision: bytes(oid), path: bytes(path) }, ["rev-list", "-1", oid, "--", path], asGit);
}

function history(samples: Samples): Trial {
  const [{ oid }, path] = [samples.recent(), samples.file()];
  const request = { revision: bytes(oid), paths: [bytes(path)], limit: 40 };
  return trial("CommitService/FindCommits", request, ["log", "-40", "--format=%H", oid, "--", path], commitIds);
}

function count(oid: string, path?: string): Trial {
  const request = { revisions: [bytes(oid)], ...(path && { path: bytes(path) }) };
  const args = ["rev-list", "--count", oid, "--", ...(path ? [path] : [])];
  return trial("CommitService/CountCommits", request, args, (response) => `${response["count"]}\n`);
}

function isAncestor(samples: Samples): Trial {
  const [ancestorId, childId] = [samples.newerCommit(), samples.recent().oid];
  const args = ["rev-list", "--max-count=1", "--count", ancestorId, `^${childId}`];
  return trial("CommitService/CommitIsAncestor", { ancestorId, childId }, args, ({ value }) => (value ? "0\n" : "1\n"));
}

function mergeBase(samples: Samples): Trial {
  const oids = [samples.newerCommit(), samples.newerCommit()];
  return trial(
    "RepositoryService/FindMergeBase",
    { revisions: oids.map(bytes) },
    ["merge-base", ...oids],
    ({ base }) => base && `${base}\n`,
  );
}

function blame(samples: Samples): Trial {
  const [{ oid }, path] = [samples.recent(), samples.file()];
  const asGit = ({ data = "" }: Response) => data.toString("latin1");
  return trial("CommitService/RawBlame", { revision: bytes(oid), path: bytes(path) }, ["blame", "--porcelain", oid, "--", path], asGit);
}

function diff(samples: Samples): Trial {
  const { oid, before } = samples.recent();
  const args = ["diff", "--patch", "--raw", "--full-index", "--find-renames=30%", before, oid];
  return {
    ...trial("DiffService/CommitDiff", { leftCommitId: before, rightCommitId: oid }, args),
    compared: ({ rawPatchData }) => rawPatchData,
  };
}

/** Git detects no languages, so it only lists the sizes. Servers have their own heuristics, and have to agree on the main language only. */
function languages(oid: string): Trial {
  const compared = ({ languages: found = [] }: Response) => found[0]?.name;
  return { ...trial("CommitService/CommitLanguages", { revision: bytes(oid) }, ["ls-tree", "-r", "--long", oid]), compared };
}

function search(samples: Samples): Trial {
  const [{ oid }, query] = [samples.recent(), samples.file().replace(/.*\//, "")];
  const args = ["grep", "--ignore-case", "-I", "--line-number", "--null", "--context=2", "--perl-regexp", "-e", query, oid];
  return trial("RepositoryService/SearchFilesByContent", { query, ref: bytes(oid), chunkedResponse: true }, args);
}

function allTags(): Trial {
  const args = ["for-each-ref", "--sort=-creatordate", "--format=%(objectname)", "refs/tags"];
  const asGit = ({ tags = [] }: Response) => lines(tags.map(({ id }: Response) => id));
  return trial("RefService/FindAllTags", { sortBy: { key: "CREATORDATE", direction: "DESCENDING" } }, args, asGit);
}
