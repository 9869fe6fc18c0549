import { type NewObject, parseTree, type ReadingCommand } from "../git/index.ts";

/** More objects, or more bytes, are packed by git, which needs no memory of this process for them. */
const maxObjects = 4096;
const maxBytes = 8 * 1024 * 1024;

/**
 * The objects among `oids` that `from` reaches without others between them. `output` runs a command that sees them. Undefined if there are many. Errors:
 * those of `output`.
 */
export async function newObjects(
  from: string,
  oids: readonly string[],
  output: (command: ReadingCommand) => AsyncIterable<Uint8Array>,
): Promise<readonly NewObject[] | undefined> {
  if (oids.length > maxObjects) return undefined;
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  for await (const chunk of output({ command: "cat-file", flags: ["--batch", "--buffer"], input: `${oids.join("\n")}\n` })) {
    bytes += chunk.length;
    if (bytes > maxBytes) return undefined;
    chunks.push(chunk);
  }
  const left = new Map(objectsIn(Buffer.concat(chunks)));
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

/** Reads what `cat-file --batch` writes. */
function* objectsIn(batch: Buffer): Generator<[string, NewObject]> {
  for (let at = 0; at < batch.length; ) {
    const start = batch.indexOf("\n", at) + 1;
    const [oid = "", type, size] = batch.toString("latin1", at, start - 1).split(" ");
    at = start + Number(size) + 1;
    yield [oid, { type: type as NewObject["type"], content: batch.subarray(start, at - 1) }];
  }
}

/** The objects that an object names. */
function linksOf({ type, content }: NewObject, oidLength: number): readonly string[] {
  if (type === "tree") return Array.from(parseTree(content, oidLength), ({ oid }) => oid);
  if (type !== "commit") return [];
  const [headers = ""] = Buffer.from(content).toString("latin1").split("\n\n", 1);
  return Array.from(headers.matchAll(/^(?:tree|parent) ([0-9a-f]+)$/gm), ([, oid = ""]) => oid);
}
