import { type NewObject, type ObjectDraft, parseTree } from "../git/index.ts";

/** More objects, or more bytes, are packed by git, which needs no memory of this process for them. */
const maxObjects = 4096;
const maxBytes = 8 * 1024 * 1024;

/** The objects of a draft that `from` reaches without others between them. Undefined if the draft has many. */
export async function newObjects(from: string, draft: ObjectDraft): Promise<readonly NewObject[] | undefined> {
  const left = await draft.readAll({ maxObjects, maxBytes });
  if (!left) return undefined;
  const found: NewObject[] = [];
  const take = (oid: string) => {
    const object = left.get(oid);
    if (object) found.push(object);
    left.delete(oid);
  };
  take(from);
  // The list grows meanwhile. Once it has all objects, the lowest trees need not be read.
  for (const object of found) {
    if (left.size === 0) break;
    for (const link of linksOf(object, from.length)) take(link);
  }
  return found;
}

/** The objects that an object names. */
function linksOf({ type, content }: NewObject, oidLength: number): readonly string[] {
  if (type === "tree") return Array.from(parseTree(content, oidLength), ({ oid }) => oid);
  if (type !== "commit") return [];
  const [headers = ""] = Buffer.from(content).toString("latin1").split("\n\n", 1);
  return Array.from(headers.matchAll(/^(?:tree|parent) ([0-9a-f]+)$/gm), ([, oid = ""]) => oid);
}
