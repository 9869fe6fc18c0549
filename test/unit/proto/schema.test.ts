import { readdirSync } from "node:fs";
import protobuf from "protobufjs";
import { expect, test } from "vitest";
import { messageCodec, protoDir } from "../../../src/proto/index.ts";
import { messageType } from "../../../src/proto/schema.ts";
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
  const types = typesIn(parsed.resolveAll());
  expect(types.length).toBeGreaterThan(400);
  for (const type of types) expect(codeOf(messageType(type.fullName)), type.fullName).toEqual(codeOf(type));
});

test("a codec for an unknown message fails at once, not on first use", () => {
  expect(() => messageCodec("gitaly.NoSuchMessage")).toThrow("no message gitaly.NoSuchMessage");
});
