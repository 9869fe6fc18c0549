import { z } from "zod";
import { endOfTurn } from "../../base/index.ts";
import { parseTree, typeOfMode } from "../../git/index.ts";
import { readPolicy } from "../../policy/index.ts";
import { openForRead } from "../../repository/index.ts";
import { operation } from "../operation.ts";
import { cursorAt, cursorInOne, pageAnswer, pageHeaders, pageQuery, placeAt } from "../page.ts";
import { placeOf } from "../place.ts";
import { entryShape, shownEntry } from "../shapes/entry.ts";
import { checkTree, foundAt } from "./open.ts";

/** So many entries are read before others have their turn. */
const entriesPerTurn = 4096;

/** Lists a directory. */
export const listTree = operation({
  id: "listTree",
  policy: readPolicy("CommitService/GetTreeEntries"),
  method: "GET",
  address: "/tree/{revision}/{path}",
  pathIsOptional: true,
  summary: "List a directory",
  query: z.strictObject(pageQuery(cursorInOne)),
  answers: { 200: { meaning: "The entries, in git's order.", schema: z.array(entryShape), headers: pageHeaders } },
  serve: async (request, deps) => {
    const { signal, query } = request;
    await using version = await openForRead(deps, request.repository, request);
    const place = placeOf(version, request.rest);
    const { oids: [known] = [], offset } = placeAt(query.cursor);
    const wish = known === undefined ? ({ as: "tree", path: place.path } as const) : ({ as: "tree" } as const);
    const tree = await foundAt(place, ({ revision }) => version.readObject(known ?? revision, wish, signal));
    checkTree(tree);
    const entries: ReturnType<typeof shownEntry>[] = [];
    let seen = 0;
    for (const { name, mode, oid } of parseTree(tree.content, tree.oid.length)) {
      if (++seen % entriesPerTurn === 0) await endOfTurn();
      if (seen <= offset) continue;
      const next = cursorAt({ oids: [tree.oid], offset: offset + query.limit });
      if (entries.length === query.limit) return pageAnswer(request, entries, next, deps);
      const path = place.path === "" ? name : `${place.path}/${name}`;
      entries.push(shownEntry({ path, mode, type: typeOfMode(mode), oid }));
    }
    return pageAnswer(request, entries, undefined, deps);
  },
});
