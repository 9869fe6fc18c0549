import { type NewObject, type ObjectDraft, parseTree } from "../../git/index.ts";

/** Above either limit, git packs the objects, which takes no memory in this process. */
const maxObjects = 4096;
const maxBytes = 8 * 1024 * 1024;

/** The draft's objects that are reachable from `from` through draft objects only. Undefined if the draft exceeds the limits. */
export async function newObjects(from: string, draft: ObjectDraft): Promise<readonly NewObject[] | undefined> {
  const remaining = await draft.readAll({ maxObjects, maxBytes });
  if (!remaining) return undefined;
  const found: NewObject[] = [];
  const visit = (oid: string) => {
    const object = remaining.get(oid);
    if (object) found.push(object);
    remaining.delete(oid);
  };
  visit(from);
  // `found` grows during the loop. Once it has all objects, the deepest trees need not be parsed.
  for (const object of found) {
    if (remaining.size === 0) break;
    for (const link of linksOf(object, from.length)) visit(link);
  }
  return found;
}

/** The ids that an object references. */
function linksOf({ type, content }: NewObject, oidLength: number): readonly string[] {
  if (type === "tree") return Array.from(parseTree(content, oidLength), ({ oid }) => oid);
  if (type !== "commit") return [];
  const [headers = ""] = Buffer.from(content).toString("latin1").split("\n\n", 1);
  return Array.from(headers.matchAll(/^(?:tree|parent) ([0-9a-f]+)$/gm), ([, oid = ""]) => oid);
}
