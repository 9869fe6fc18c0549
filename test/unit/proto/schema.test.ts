import { readdirSync } from "node:fs";
import protobuf from "protobufjs";
import { expect, test } from "vitest";
import { messageCodec, protoDir } from "../../../src/proto/index.ts";
import { messageType, withByteRevisions } from "../../../src/proto/schema.ts";
import { parseProtos } from "../../support/project/parse-protos.ts";

function typesIn(namespace: protobuf.NamespaceBase): protobuf.Type[] {
  const nested = namespace.nestedArray.flatMap((child) => (child instanceof protobuf.Namespace ? typesIn(child) : []));
  return namespace instanceof protobuf.Type ? [namespace, ...nested] : nested;
}

/** The code that protobufjs generates for a type, and the types that this code refers to. Extensions are only options here. */
function codeOf(type: protobuf.Type): unknown[] {
  for (const field of type.fieldsArray.filter(({ declaringField }) => declaringField)) type.remove(field);
  const generators = [protobuf.encoder, protobuf.decoder, protobuf.converter.fromObject, protobuf.converter.toObject];
  return [generators.map((generate) => generate(type).toString()), type.fieldsArray.map(({ resolvedType }) => resolvedType?.fullName)];
}

test("every type that is built from the saved schema encodes and decodes like the one that is parsed from its file", () => {
  const parsed = parseProtos(readdirSync(protoDir, { recursive: true, encoding: "utf8" }).filter((path) => path.endsWith(".proto")));
  for (const name of withByteRevisions) Object.assign(parsed.lookupType(name).fields["revisions"] ?? {}, { type: "bytes", bytes: true });
  const types = typesIn(parsed.resolveAll());
  expect(types.length).toBeGreaterThan(400);
  for (const type of types) expect(codeOf(messageType(type.fullName)), type.fullName).toEqual(codeOf(type));
});

test("a codec for an unknown message fails at once, not on first use", () => {
  expect(() => messageCodec("gitaly.NoSuchMessage")).toThrow("no message gitaly.NoSuchMessage");
});

test.each([...withByteRevisions])("%s has strings for programs and bytes for the node, which can relay them", (name) => {
  const codec = messageCodec<object, { revisions: unknown[] }>(name);
  const declared = parseProtos(["commit.proto", "blob.proto"]).lookupType(name);
  const revisions = ["main", "caf\u00e9"];
  expect(codec.encode({ revisions })).toEqual(declared.encode({ revisions }).finish());
  expect(codec.decode(codec.encode({ revisions })).revisions).toEqual(revisions);
  const latin1 = [Buffer.from("caf\xe9", "latin1")];
  expect(messageType(name).decode(codec.encode({ revisions: latin1 }))).toMatchObject({ revisions: latin1 });
});
