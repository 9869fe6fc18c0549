import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { MethodDefinition, ServiceDefinition } from "@grpc/grpc-js";
import type protobuf from "protobufjs";
import type { Steps } from "../base/index.ts";
import { countFields } from "./count-fields.ts";
import { decodeInSteps } from "./decode-in-steps.ts";
import { type Declaration, declarationOf, messageType, protoDir, schema, withByteRevisions } from "./schema.ts";

/** Must equal the options of the type generator (`.ci/gen.mjs`); otherwise the generated types are wrong. */
const conversion: protobuf.IConversionOptions = { longs: String, enums: String, defaults: true, oneofs: true };

/** The services of proto/ by their full names, for grpc-js. */
export const serviceDefinitions: Readonly<Record<string, ServiceDefinition>> = Object.fromEntries(servicesIn(schema, []));

/** Encodes and decodes one message type outside a call. */
export interface MessageCodec<In extends object, Out extends object> {
  encode(message: In): Buffer;
  /** Throws the library's error if `bytes` is not such a message. */
  decode(bytes: Uint8Array): Out;
}

/** The codec of a message by its full name, for example `gitaly_gossip.v1.Generation`. */
export function messageCodec<In extends object, Out extends object>(name: string): MessageCodec<In, Out> {
  const type = lazyType(name);
  const encode = (message: object) => type().encode(type().fromObject(message)).finish() as Buffer;
  if (!withByteRevisions.has(name.replace(/^\./, ""))) return { encode, decode: (bytes) => decode(type(), bytes) as Out };
  return {
    encode: (message) => encode(mapRevisions(message, (one) => (typeof one === "string" ? Buffer.from(one) : one))),
    decode: (bytes) => mapRevisions(decode(type(), bytes), String) as Out,
  };
}

function mapRevisions(message: { readonly revisions?: unknown }, convert: (revision: unknown) => unknown): object {
  return Array.isArray(message.revisions) ? { ...message, revisions: message.revisions.map(convert) } : message;
}

/** Reads the requests of a method, with pauses. */
export interface RequestReader {
  /** Counts the fields of a message, but stops above `max`. */
  readonly countFields: (bytes: Uint8Array, max: number) => Steps<number>;
  /** A long message must have been counted first. The `revisions` of `withByteRevisions` stay bytes. */
  readonly decode: (bytes: Uint8Array) => Steps<object>;
}

/** The reader for a method of a service with this full name. */
export function requestReader(service: string, method: string): RequestReader {
  const declared = declarationOf(service)?.methods?.[method];
  if (!declared) throw new TypeError(`no method ${service}/${method} in the .proto files`);
  const type = lazyType(declared.requestType);
  return { countFields: (bytes, max) => countFields(type(), bytes, max), decode: (bytes) => decodeInSteps(type(), bytes, decode) };
}

/** The serialized FileDescriptorSet of proto/, for reflection. */
export function readDescriptorSet(): Buffer {
  return readFileSync(join(protoDir, "descriptors.binpb"));
}

function servicesIn({ methods, nested = {} }: Declaration, path: readonly string[]): [string, ServiceDefinition][] {
  if (!methods) return Object.entries(nested).flatMap(([name, child]) => servicesIn(child, [...path, name]));
  const service = path.join(".");
  return [[service, Object.fromEntries(Object.entries(methods).map(([name, method]) => [name, definitionOf(service, name, method)]))]];
}

function definitionOf(service: string, name: string, method: protobuf.IMethod): MethodDefinition<object, object> {
  const [request, response] = [messageCodec(method.requestType), messageCodec(method.responseType)];
  return {
    path: `/${service}/${name}`,
    requestStream: method.requestStream === true,
    responseStream: method.responseStream === true,
    requestSerialize: request.encode,
    requestDeserialize: request.decode,
    responseSerialize: response.encode,
    responseDeserialize: response.decode,
    originalName: `${name.charAt(0).toLowerCase()}${name.slice(1)}`,
  };
}

function lazyType(name: string): () => protobuf.Type {
  if (!declarationOf(name)?.fields) throw new TypeError(`no message ${name} in the .proto files`);
  let type: protobuf.Type | undefined;
  return () => {
    type ??= messageType(name);
    return type;
  };
}

function decode(type: protobuf.Type, bytes: Uint8Array): object {
  // `bytes` fields are decoded as Buffers only if the input is a Buffer.
  return type.toObject(type.decode(Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)), conversion);
}
