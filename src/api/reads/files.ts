import { z } from "zod";
import { walkTree } from "../../content/index.ts";
import { readPolicy } from "../../policy/index.ts";
import { openForRead } from "../../repository/index.ts";
import { nameDoc, nameFilter } from "../name-filter.ts";
import { operation } from "../operation.ts";
import { cursorAt, cursorInOne, pageAnswer, pageHeaders, pageQuery, placeAt } from "../page.ts";
import { placeOf } from "../place.ts";
import { entryShape, shownEntry } from "../shapes/entry.ts";
import { checkTree, foundAt } from "./open.ts";

/** Finds files by their names. */
export const findFiles = operation({
  id: "findFiles",
  policy: readPolicy("CommitService/ListFiles"),
  method: "GET",
  address: "/files/{revision}/{path}",
  pathIsOptional: true,
  summary: "List all files below a directory, or find some by name",
  query: z.strictObject({ ...pageQuery(cursorInOne), name: z.string().max(1000).optional().describe(nameDoc) }),
  answers: { 200: { meaning: "The files and submodules, in git's order.", schema: z.array(entryShape), headers: pageHeaders } },
  serve: async (request, deps) => {
    const { signal, query } = request;
    await using version = await openForRead(deps, request.repository, request);
    const place = placeOf(version, request.rest);
    const { oids: [known] = [], offset } = placeAt(query.cursor);
    const wish = known === undefined ? ({ as: "tree", path: place.path } as const) : ({ as: "tree" } as const);
    const tree = await foundAt(place, ({ revision }) => version.describeObject(known ?? revision, wish, signal));
    checkTree(tree);
    const above = place.path === "" ? "" : `${place.path}/`;
    const isWanted = nameFilter(query.name);
    const found: ReturnType<typeof shownEntry>[] = [];
    let seen = 0;
    for await (const entries of walkTree(version, tree.oid, {}, signal)) {
      for (const entry of entries) {
        if (++seen <= offset || !isWanted(entry.path)) continue;
        const next = cursorAt({ oids: [tree.oid], offset: seen - 1 });
        if (found.length === query.limit) return pageAnswer(request, found, next, deps);
        found.push(shownEntry({ ...entry, path: above + entry.path }));
      }
    }
    return pageAnswer(request, found, undefined, deps);
  },
});
