import * as z from "zod";
import type { ByteString } from "../../../base/index.ts";
import { treeOid } from "../../../git/index.ts";
import { type ChangedFile, changedFiles, mergeBase, qualifyRevision, streamRawDiff } from "../../../operations/read/index.ts";
import { readPolicy } from "../../../policy/admission/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { decodeBytes, responseFrom } from "../../site/index.ts";
import { ApiError } from "../api-error.ts";
import { operation } from "../operation.ts";
import { decodeCursor, encodeCursor, pageHeaders, pageQuery, pageResponse, twoObjectCursor } from "../page.ts";
import { parseRevisionAndPath } from "../revision-and-path.ts";
import { oidSchema } from "../schemas/commit.ts";
import { formatMode } from "../schemas/entry.ts";
import { formatText, textSchema } from "../schemas/text.ts";
import { commitAt, findOrThrow } from "./open.ts";

/** Two trees to compare, by their ids. */
interface ComparedTrees {
  readonly oldTree: string;
  readonly newTree: string;
  /** Limits the comparison to this path and what is below it. "": everything. */
  readonly path: string;
}

/** The description of the `range` parameter. */
const rangeDoc = "`A...B`: diff from the merge base to B; `A..B`: diff from A to B; a single commit: diff against its first parent.";

const statuses = { A: "added", C: "copied", D: "deleted", M: "modified", R: "renamed", T: "retyped" } as const;

const sideDoc = "Zeros where there is no file.";
const { path: oldPath, path_base64: oldBytes } = textSchema("path", "The path before the change.");
const changeSchema = z
  .object({
    status: z.enum(statuses).describe("`retyped`: a file became a symlink or a submodule, or the reverse."),
    ...textSchema("path", "The path after the change."),
    old_path: oldPath.optional().describe("The path before, if the file was renamed."),
    old_path_base64: oldBytes,
    mode: z.string().describe(`Git's mode. ${sideDoc}`),
    old_mode: z.string(),
    id: oidSchema(`The id of the blob. ${sideDoc}`),
    old_id: oidSchema("The blob id before the change."),
  })
  .meta({ id: "Change", description: "A changed file." });

/** Lists changed files. */
export const compare = operation({
  id: "compare",
  policy: readPolicy("DiffService/FindChangedPaths"),
  method: "GET",
  pathTemplate: "/compare/{range}/{path}",
  pathIsOptional: true,
  summary: "List the files that changed",
  description: rangeDoc,
  query: z.strictObject(pageQuery(twoObjectCursor)),
  responses: { 200: { meaning: "The files, sorted by path.", schema: z.array(changeSchema), headers: pageHeaders } },
  serve: async (request, deps) => {
    const { signal, query } = request;
    await using version = await openForRead(deps, request.repository, request);
    const { oids, offset } = decodeCursor(query.cursor);
    const found = await treesOf(version, request.rest, signal);
    const [oldTree = found.oldTree, newTree = found.newTree] = await Promise.all(oids.map((oid) => treeOidAt(version, oid, signal)));
    const trees = { oldTree, newTree };
    const files: z.input<typeof changeSchema>[] = [];
    let seen = 0;
    for await (const file of changedFiles(version, [trees], { renamedFrom: 50, ...pathsOf(found) }, signal)) {
      if (++seen <= offset) continue;
      const next = encodeCursor({ oids: [trees.oldTree, trees.newTree], offset: offset + query.limit });
      if (files.length === query.limit) return pageResponse(request, files, next, deps);
      files.push(formatChange(file));
    }
    return pageResponse(request, files, undefined, deps);
  },
});

/** Returns the diff as a patch. */
export const diff = operation({
  id: "diff",
  policy: readPolicy("DiffService/RawDiff"),
  method: "GET",
  pathTemplate: "/diff/{range}/{path}",
  pathIsOptional: true,
  summary: "Get a diff, as `git diff` prints it",
  description: rangeDoc,
  responses: { 200: { meaning: "A patch for `git apply`." } },
  serve: async (request, deps) =>
    await responseFrom(await openForRead(deps, request.repository, request), async (version) => {
      const trees = await treesOf(version, request.rest, request.signal);
      const headers = { "Content-Type": "text/plain", "X-Content-Type-Options": "nosniff" };
      return { headers, body: streamRawDiff(version, { ...trees, ...pathsOf(trees) }, request.signal) };
    }),
});

function pathsOf({ path }: ComparedTrees): { readonly paths?: readonly string[] } {
  return path === "" ? {} : { paths: [`:(literal)${path}`] };
}

function formatChange(file: ChangedFile): z.input<typeof changeSchema> {
  return {
    status: statuses[file.status],
    ...formatText("path", file.path),
    ...(file.oldPath === file.path ? {} : formatText("old_path", file.oldPath)),
    mode: formatMode(file.mode),
    old_mode: formatMode(file.oldMode),
    id: file.oid,
    old_id: file.oldOid,
  };
}

/** Parses the undecoded `{range}/{path}` of a URL and resolves the trees. Dots encoded as `%2E` belong to a name. Errors: `ApiError`. */
async function treesOf(version: RepositoryVersion, raw: string, signal: AbortSignal): Promise<ComparedTrees> {
  const [, from, dots, to = ""] = /^(.*?)(\.{2,3})(.*)$/s.exec(raw) ?? [];
  const treeAt = (revision: ByteString) => treeOidAt(version, revision, signal);
  if (from === undefined) {
    const location = parseRevisionAndPath(version, raw);
    const { oid } = await commitAt(version, location.revision, signal);
    const parent = await version.describeObject(`${oid}^`, { as: "tree" }, signal);
    const oldTree = parent?.oid ?? treeOid(new Uint8Array(), version.objectFormat);
    return { oldTree, newTree: await treeAt(oid), path: location.path };
  }
  const old = qualifyRevision(version, decodeBytes(from) || "HEAD");
  const location = parseRevisionAndPath(version, to === "" ? "HEAD" : to);
  const newTree = await treeAt(location.revision);
  if (dots === "..") return { oldTree: await treeAt(old), newTree, path: location.path };
  const commits = [(await commitAt(version, old, signal)).oid, (await commitAt(version, location.revision, signal)).oid];
  const base = await mergeBase(version, commits, signal);
  if (base === undefined) throw new ApiError(404, "the revisions have no merge base; use `..` instead of `...` to compare them directly");
  return { oldTree: await treeAt(base), newTree, path: location.path };
}

/** Resolves a revision to a tree id. Errors: `ApiError`. */
async function treeOidAt(version: RepositoryVersion, revision: ByteString, signal: AbortSignal): Promise<string> {
  return (await findOrThrow({ revision, path: "" }, (location) => version.describeObject(location.revision, { as: "tree" }, signal))).oid;
}
