import * as z from "zod";
import { afterPollPhase } from "../../../base/index.ts";
import { parseTree, typeOfMode } from "../../../git/index.ts";
import { readPolicy } from "../../../policy/admission/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { operation } from "../operation.ts";
import { decodeCursor, encodeCursor, oneObjectCursor, pageHeaders, pageQuery, pageResponse } from "../page.ts";
import { parseRevisionAndPath } from "../revision-and-path.ts";
import { entrySchema, formatEntry } from "../schemas/entry.ts";
import { checkTree, findOrThrow } from "./open.ts";

/** Yields to the event loop after this many entries. */
const entriesPerYield = 4096;

/** Lists a directory. */
export const listTree = operation({
  id: "listTree",
  policy: readPolicy("CommitService/GetTreeEntries"),
  method: "GET",
  pathTemplate: "/tree/{revision}/{path}",
  pathIsOptional: true,
  summary: "List a directory",
  query: z.strictObject(pageQuery(oneObjectCursor)),
  responses: { 200: { meaning: "The entries, in git's order.", schema: z.array(entrySchema), headers: pageHeaders } },
  serve: async (request, deps) => {
    const { signal, query } = request;
    await using version = await openForRead(deps, request.repository, request);
    const location = parseRevisionAndPath(version, request.rest);
    const { oids: [known] = [], offset } = decodeCursor(query.cursor);
    const options = known === undefined ? ({ as: "tree", path: location.path } as const) : ({ as: "tree" } as const);
    const tree = await findOrThrow(location, ({ revision }) => version.readObject(known ?? revision, options, signal));
    checkTree(tree);
    const entries: ReturnType<typeof formatEntry>[] = [];
    let seen = 0;
    for (const { name, mode, oid } of parseTree(tree.content, tree.oid.length)) {
      if (++seen % entriesPerYield === 0) await afterPollPhase();
      if (seen <= offset) continue;
      const next = encodeCursor({ oids: [tree.oid], offset: offset + query.limit });
      if (entries.length === query.limit) return pageResponse(request, entries, next, deps);
      const path = location.path === "" ? name : `${location.path}/${name}`;
      entries.push(formatEntry({ path, mode, type: typeOfMode(mode), oid }));
    }
    return pageResponse(request, entries, undefined, deps);
  },
});
