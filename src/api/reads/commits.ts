import { z } from "zod";
import { readCommits, readMailmap, toCommit, walkCommits } from "../../content/index.ts";
import { readPolicy } from "../../policy/index.ts";
import { openForRead } from "../../repository/index.ts";
import { jsonAnswer } from "../json-answer.ts";
import { operation } from "../operation.ts";
import { cursorAt, cursorInOne, pageAnswer, pageHeaders, pageQuery, placeAt } from "../page.ts";
import { placeOf } from "../place.ts";
import { commitShape, listedCommit, listedCommitShape, wholeCommit } from "../shapes/commit.ts";
import { commitAt, foundAt } from "./open.ts";

/** Lists a history. */
export const listCommits = operation({
  id: "listCommits",
  policy: readPolicy("CommitService/ListCommits"),
  method: "GET",
  address: "/commits/{revision}/{path}",
  pathIsOptional: true,
  summary: "List the commits of a revision, or those that changed a path",
  query: z.strictObject(pageQuery(cursorInOne)),
  answers: { 200: { meaning: "The commits, newest first.", schema: z.array(listedCommitShape), headers: pageHeaders } },
  serve: async (request, deps) => {
    const { signal, query } = request;
    await using version = await openForRead(deps, request.repository, request);
    const { revision, path } = placeOf(version, request.rest);
    const { oids: [known] = [], offset: skip } = placeAt(query.cursor);
    const { oid } = await commitAt(version, known ?? revision, signal);
    const paths = path === "" ? {} : { paths: [path], literalPaths: true };
    const walk = walkCommits(version, new Set([oid]), { maxCount: query.limit + 1, skip, ...paths }, signal);
    const commits: ReturnType<typeof listedCommit>[] = [];
    const mailmap = await readMailmap(version, signal);
    for await (const found of readCommits(version, walk, signal)) {
      for (const { object } of found) if (object) commits.push(listedCommit(toCommit(object, mailmap)));
    }
    const next = commits.length > query.limit ? cursorAt({ oids: [oid], offset: skip + query.limit }) : undefined;
    return pageAnswer(request, commits.slice(0, query.limit), next, deps);
  },
});

/** Shows a commit. */
export const readCommit = operation({
  id: "readCommit",
  policy: readPolicy("CommitService/FindCommit"),
  method: "GET",
  address: "/commit/{revision}",
  summary: "Show a commit",
  answers: { 200: { meaning: "The commit.", schema: commitShape } },
  serve: async (request, deps) => {
    await using version = await openForRead(deps, request.repository, request);
    const place = placeOf(version, request.rest.replaceAll("/", "%2F"));
    const commit = await foundAt(place, ({ revision }) => version.readObject(revision, { as: "commit" }, request.signal));
    return jsonAnswer(wholeCommit(toCommit(commit, await readMailmap(version, request.signal))));
  },
});
