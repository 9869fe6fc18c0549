// Parsing proto/ would take a third of a command's time. So `npm run gen` saves the result, and a type is built on first use.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import protobuf from "protobufjs";
import { packageRoot } from "../base/index.ts";

/** A package, service, message or enum in the JSON format of protobufjs. It refers to other types by a dot and their full name. */
export type Declaration = Partial<Pick<protobuf.IType, "fields" | "options"> & Pick<protobuf.IService, "methods">> & {
  readonly values?: object;
  readonly nested?: Readonly<Record<string, Declaration>>;
};

/** The directory of the .proto files. */
export const protoDir: string = join(packageRoot, "proto");

/** Everything that proto/ declares. */
export const schema = JSON.parse(readFileSync(join(protoDir, "schema.json"), "utf8")) as Declaration;

/**
 * The requests whose `revisions` are bytes on the wire, since a ref name need not be UTF-8. Gitaly 19.7 changed the first from `string`.
 * proto/ still declares strings: the encoding is the same, and programs that load a `bytes` field would have their strings read as base64.
 */
export const withByteRevisions: ReadonlySet<string> = new Set([
  "gitaly.ListCommitsRequest",
  "gitaly.ListBlobsRequest",
  "gitaly.ListLFSPointersRequest",
]);

const root = new protobuf.Root();
const built = new Set<Declaration>();

/** The declaration with this full name, if there is one. */
export function declarationOf(name: string): Declaration | undefined {
  return partsOf(name).reduce<Declaration | undefined>((parent, part) => parent?.nested?.[part], schema);
}

/** The message type with this full name. Throws the library's error if there is none. */
export function messageType(name: string): protobuf.Type {
  build(name);
  return root.resolveAll().lookupType(name);
}

/** Adds the outermost message or enum in `name` to the root, with all types that it uses. */
function build(name: string): void {
  const parts = partsOf(name);
  let declaration: Declaration | undefined = schema;
  for (const [depth, part] of parts.entries()) {
    declaration = declaration.nested?.[part];
    if (!declaration || built.has(declaration)) return;
    if (!declaration.fields && !declaration.values) continue;
    built.add(declaration);
    root.define(parts.slice(0, depth), { [part]: onTheWire(parts.slice(0, depth + 1).join("."), declaration) });
    for (const used of typesUsedBy(declaration)) build(used);
    return;
  }
}

function onTheWire(name: string, declaration: Declaration): Declaration {
  const revisions = declaration.fields?.["revisions"];
  if (!revisions || !withByteRevisions.has(name)) return declaration;
  return { ...declaration, fields: { ...declaration.fields, revisions: { ...revisions, type: "bytes" } } };
}

function typesUsedBy({ fields = {}, nested = {} }: Declaration): string[] {
  const own = Object.values(fields).map(({ type }) => type);
  return [...own.filter((type) => type.startsWith(".")), ...Object.values(nested).flatMap(typesUsedBy)];
}

function partsOf(name: string): string[] {
  return name.replace(/^\./, "").split(".");
}
