import * as z from "zod";
import { readCommits, readMailmap, toCommit, walkCommits } from "../../../operations/read/index.ts";
import { readPolicy } from "../../../policy/admission/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { jsonResponse } from "../json-response.ts";
import { operation } from "../operation.ts";
import { decodeCursor, encodeCursor, oneObjectCursor, pageHeaders, pageQuery, pageResponse } from "../page.ts";
import { parseRevisionAndPath } from "../revision-and-path.ts";
import { commitSchema, formatCommit, formatListedCommit, listedCommitSchema } from "../schemas/commit.ts";
import { commitAt, findOrThrow } from "./open.ts";

/** Lists the commits of a revision. */
export const listCommits = operation({
  id: "listCommits",
  policy: readPolicy("CommitService/ListCommits"),
  method: "GET",
  pathTemplate: "/commits/{revision}/{path}",
  pathIsOptional: true,
  summary: "List the commits of a revision, or those that changed a path",
  query: z.strictObject(pageQuery(oneObjectCursor)),
  responses: { 200: { meaning: "The commits, newest first.", schema: z.array(listedCommitSchema), headers: pageHeaders } },
  serve: async (request, deps) => {
    const { signal, query } = request;
    await using version = await openForRead(deps, request.repository, request);
    const { revision, path } = parseRevisionAndPath(version, request.rest);
    const { oids: [known] = [], offset: skip } = decodeCursor(query.cursor);
    const { oid } = await commitAt(version, known ?? revision, signal);
    const paths = path === "" ? {} : { paths: [path], literalPaths: true };
    const walk = walkCommits(version, new Set([oid]), { maxCount: query.limit + 1, skip, ...paths }, signal);
    const commits: ReturnType<typeof formatListedCommit>[] = [];
    const mailmap = await readMailmap(version, signal);
    for await (const found of readCommits(version, walk, signal)) {
      for (const { object } of found) if (object) commits.push(formatListedCommit(toCommit(object, mailmap)));
    }
    const next = commits.length > query.limit ? encodeCursor({ oids: [oid], offset: skip + query.limit }) : undefined;
    return pageResponse(request, commits.slice(0, query.limit), next, deps);
  },
});

/** Shows a commit. */
export const readCommit = operation({
  id: "readCommit",
  policy: readPolicy("CommitService/FindCommit"),
  method: "GET",
  pathTemplate: "/commit/{revision}",
  summary: "Show a commit",
  responses: { 200: { meaning: "The commit.", schema: commitSchema } },
  serve: async (request, deps) => {
    await using version = await openForRead(deps, request.repository, request);
    const location = parseRevisionAndPath(version, request.rest.replaceAll("/", "%2F"));
    const commit = await findOrThrow(location, ({ revision }) => version.readObject(revision, { as: "commit" }, request.signal));
    return jsonResponse(formatCommit(toCommit(commit, await readMailmap(version, request.signal))));
  },
});
