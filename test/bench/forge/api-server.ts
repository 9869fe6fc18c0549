import { connect } from "node:net";
import { Client, type ClientDuplexStream, credentials, Metadata } from "@grpc/grpc-js";
import { encodePktString } from "../../../src/git/protocol/pkt-line.ts";
import { grpcToken } from "../../../src/policy/auth/index.ts";
import { messageCodec } from "../../../src/proto/index.ts";
import { BackchannelClient } from "../../support/grpc/backchannel-client.ts";
import { packObjectCount } from "./pack-object-count.ts";

/** The fields of all messages of a response. Lists and bytes are concatenated, because each server splits them differently. */
// biome-ignore lint/suspicious/noExplicitAny: each row knows the fields of its own RPC
export type Response = Record<string, any>;

/** Decodes a response. It is called after the clock has stopped. */
export type LazyResponse = () => Response;

/** A client of one repository on a server with Gitaly's API. */
export class ApiServer implements Disposable {
  readonly repository: object;
  readonly #address: URL;
  readonly #token: string;
  readonly #client: Client;

  /** `address` is `HOST:PORT`. */
  constructor(address: string, token: string, relativePath: string) {
    this.repository = { storageName: "default", relativePath, glRepository: "project-1", glProjectPath: "bench/forge" };
    this.#address = new URL(`tcp://${address}`);
    this.#token = token;
    this.#client = new Client(address, credentials.createInsecure(), { "grpc.max_receive_message_length": -1 });
  }

  /** Calls a method such as `CommitService/FindCommit` on the repository. */
  call(method: string, request: object, responseType?: string): Promise<LazyResponse> {
    return this.stream(method, [{ repository: this.repository, ...request }], responseType);
  }

  /** Sends `requests` as they are. `types` is the prefix of the message names, if it is not the method's name. */
  async stream(method: string, requests: Iterable<object> | AsyncIterable<object>, types = method.split("/")[1]): Promise<LazyResponse> {
    const { encode } = messageCodec(`gitaly.${types}Request`);
    const metadata = new Metadata();
    metadata.set("authorization", grpcToken(this.#token, Date.now()));
    const asIs = (bytes: Buffer) => bytes;
    // All kinds of RPC look the same on the wire.
    const call = this.#client.makeBidiStreamRequest(`/gitaly.${method}`, asIs, asIs, metadata);
    const messages: Buffer[] = [];
    const ended = new Promise((resolve, reject) => call.on("end", resolve).on("error", reject));
    call.on("data", (message: Buffer) => messages.push(message));
    await Promise.all([ended, writeAll(call, requests, encode)]);
    return () => merge(messages.map((message) => messageCodec(`gitaly.${types}Response`).decode(message) as Response));
  }

  /** Sends one `fetch` command of protocol version 2 over a sidechannel, as Workhorse does, and discards the pack. */
  async fetch(command: string): Promise<LazyResponse> {
    const { hostname, port } = this.#address;
    await using client = await BackchannelClient.connect(Number(port), (at) => connect(at, hostname).setNoDelay());
    const headers = { authorization: grpcToken(this.#token, Date.now()), "gitaly-sidechannel-id": "1" };
    const request = { repository: this.repository, gitProtocol: "version=2" };
    const ending = client.call("gitaly.SmartHTTPService/PostUploadPackWithSidechannel", request, headers);
    const channel = await Promise.race([client.offered(), ending.then(({ message }) => Promise.reject(new Error(message)))]);
    channel.write(`ok${encodePktString(command)}0000`, "latin1");
    const objects = await packObjectCount(channel.iterator({ destroyOnReturn: false }));
    channel.end();
    const { code, message } = await ending;
    if (code !== 0) throw new Error(`the fetch failed: ${message}`);
    return () => ({ objects });
  }

  [Symbol.dispose](): void {
    this.#client.close();
  }
}

async function writeAll(
  call: ClientDuplexStream<Buffer, Buffer>,
  requests: Iterable<object> | AsyncIterable<object>,
  encode: (request: object) => Buffer,
): Promise<void> {
  for await (const request of requests) {
    if (!call.write(encode(request))) await new Promise((resolve) => call.once("drain", resolve));
  }
  call.end();
}

function merge(messages: readonly Response[]): Response {
  const values = new Map<string, unknown[]>();
  for (const [key, value] of messages.flatMap((message) => Object.entries(message))) {
    if (value === null || value === undefined) continue;
    if (!values.get(key)?.push(value)) values.set(key, [value]);
  }
  const join = (parts: unknown[]) => {
    if (Buffer.isBuffer(parts[0])) return Buffer.concat(parts as Buffer[]);
    return Array.isArray(parts[0]) ? parts.flat() : parts[0];
  };
  return Object.fromEntries(Array.from(values, ([key, parts]) => [key, join(parts)]));
}
