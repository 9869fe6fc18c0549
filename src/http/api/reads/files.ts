import * as z from "zod";
import { walkTree } from "../../../operations/read/index.ts";
import { readPolicy } from "../../../policy/admission/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { nameDoc, nameFilter } from "../name-filter.ts";
import { operation } from "../operation.ts";
import { decodeCursor, encodeCursor, oneObjectCursor, pageHeaders, pageQuery, pageResponse } from "../page.ts";
import { parseRevisionAndPath } from "../revision-and-path.ts";
import { entrySchema, formatEntry } from "../schemas/entry.ts";
import { checkTree, findOrThrow } from "./open.ts";

/** Finds files by their names. */
export const findFiles = operation({
  id: "findFiles",
  policy: readPolicy("CommitService/ListFiles"),
  method: "GET",
  pathTemplate: "/files/{revision}/{path}",
  pathIsOptional: true,
  summary: "List all files below a directory, or find some by name",
  query: z.strictObject({ ...pageQuery(oneObjectCursor), name: z.string().max(1000).optional().describe(nameDoc) }),
  responses: { 200: { meaning: "The files and submodules, in git's order.", schema: z.array(entrySchema), headers: pageHeaders } },
  serve: async (request, deps) => {
    const { signal, query } = request;
    await using version = await openForRead(deps, request.repository, request);
    const location = parseRevisionAndPath(version, request.rest);
    const { oids: [known] = [], offset } = decodeCursor(query.cursor);
    const options = known === undefined ? ({ as: "tree", path: location.path } as const) : ({ as: "tree" } as const);
    const tree = await findOrThrow(location, ({ revision }) => version.describeObject(known ?? revision, options, signal));
    checkTree(tree);
    const prefix = location.path === "" ? "" : `${location.path}/`;
    const isWanted = nameFilter(query.name);
    const found: ReturnType<typeof formatEntry>[] = [];
    let seen = 0;
    for await (const entries of walkTree(version, tree.oid, {}, signal)) {
      for (const entry of entries) {
        if (++seen <= offset || !isWanted(entry.path)) continue;
        const next = encodeCursor({ oids: [tree.oid], offset: seen - 1 });
        if (found.length === query.limit) return pageResponse(request, found, next, deps);
        found.push(formatEntry({ ...entry, path: prefix + entry.path }));
      }
    }
    return pageResponse(request, found, undefined, deps);
  },
});
