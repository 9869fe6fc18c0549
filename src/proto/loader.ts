import { readdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { isAbsolute, join } from "node:path";
import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import protobuf from "protobufjs";
import { packageRoot, type Steps } from "../base/index.ts";
import { countFields } from "./count-fields.ts";
import { decodeInSteps } from "./decode-in-steps.ts";

/** Must equal the options of the type generator (`.ci/gen.mjs`); otherwise the generated types are wrong. */
const conversion: protobuf.IConversionOptions = { longs: String, enums: String, defaults: true, oneofs: true };

/** The directory of the .proto files. */
export const protoDir: string = join(packageRoot, "proto");

/** The types and services of proto/. */
export const protoRoot: protobuf.Root = loadProtos();

/** The services of proto/ by their full names, for grpc-js. */
export const serviceDefinitions: Readonly<Record<string, ServiceDefinition>> = Object.fromEntries(
  servicesIn(protoRoot).map((service) => {
    const name = service.fullName.slice(1);
    return [name, Object.fromEntries(service.methodsArray.map((method) => [method.name, definitionOf(name, method)]))];
  }),
);

/** Encodes and decodes one message type outside a call. */
export interface MessageCodec<In extends object, Out extends object> {
  encode(message: In): Buffer;
  /** Throws the library's error if `bytes` is not such a message. */
  decode(bytes: Uint8Array): Out;
}

/** The codec of a message by its full name, for example `gitaly_gossip.v1.Generation`. */
export function messageCodec<In extends object, Out extends object>(name: string): MessageCodec<In, Out> {
  const type = protoRoot.lookupType(name);
  return { encode: encoder(type), decode: (bytes) => decode(type, bytes) as Out };
}

/** Reads the requests of a method, with pauses. */
export interface RequestReader {
  /** Counts the fields of a message, but stops above `max`. */
  readonly countFields: (bytes: Uint8Array, max: number) => Steps<number>;
  /** A long message must have been counted first. */
  readonly decode: (bytes: Uint8Array) => Steps<object>;
}

/** The reader for a method of a service with this full name. */
export function requestReader(service: string, method: string): RequestReader {
  const type = protoRoot.lookupService(service).methods[method]?.resolvedRequestType;
  if (!type) throw new TypeError(`no method ${service}/${method} in the .proto files`);
  return { countFields: (bytes, max) => countFields(type, bytes, max), decode: (bytes) => decodeInSteps(type, bytes, decode) };
}

/** The serialized FileDescriptorSet of proto/, for reflection. */
export function readDescriptorSet(): Buffer {
  return readFileSync(join(protoDir, "descriptors.binpb"));
}

/** The services below a namespace, also in nested ones. */
export function servicesIn(namespace: protobuf.NamespaceBase): protobuf.Service[] {
  return namespace.nestedArray.flatMap((nested) => {
    if (nested instanceof protobuf.Service) return [nested];
    return nested instanceof protobuf.Namespace ? servicesIn(nested) : [];
  });
}

function loadProtos(): protobuf.Root {
  // protobufjs bundles these messages, but does not resolve imports of them.
  const descriptor = createRequire(import.meta.url)("protobufjs/google/protobuf/descriptor.json");
  protobuf.common("descriptor", descriptor.nested.google.nested.protobuf.nested);
  const root = new protobuf.Root();
  root.resolvePath = (_origin, target) => (target.startsWith("google/protobuf/") || isAbsolute(target) ? target : join(protoDir, target));
  root.loadSync(protoFiles(protoDir)).resolveAll();
  return root;
}

function protoFiles(dir: string): string[] {
  return readdirSync(dir, { withFileTypes: true })
    .flatMap((entry) => (entry.isDirectory() ? protoFiles(join(dir, entry.name)) : [join(dir, entry.name)]))
    .filter((path) => path.endsWith(".proto"))
    .sort();
}

function definitionOf(service: string, method: protobuf.Method): MethodDefinition<object, object> {
  const { name, resolvedRequestType: request, resolvedResponseType: response } = method;
  if (!request || !response) throw new TypeError(`${service}/${name} has messages that are not defined`);
  return {
    path: `/${service}/${name}`,
    requestStream: method.requestStream === true,
    responseStream: method.responseStream === true,
    requestSerialize: encoder(request),
    requestDeserialize: (bytes) => decode(request, bytes),
    responseSerialize: encoder(response),
    responseDeserialize: (bytes) => decode(response, bytes),
    originalName: `${name.charAt(0).toLowerCase()}${name.slice(1)}`,
  };
}

function encoder(type: protobuf.Type): (message: object) => Buffer {
  return (message) => type.encode(type.fromObject(message)).finish() as Buffer;
}

function decode(type: protobuf.Type, bytes: Uint8Array): object {
  // `bytes` fields are decoded as Buffers only if the input is a Buffer.
  return type.toObject(type.decode(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)), conversion);
}
