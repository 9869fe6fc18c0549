import { once } from "node:events";
import { credentials, Metadata, type ServiceError, type status } from "@grpc/grpc-js";
import { describe, inject } from "vitest";
import { messageCodec } from "../../../src/proto/index.ts";
import type { TempRepo } from "../git/temp-repo.ts";
import { omitsRepeats } from "../project/soak.ts";
import type { GitalyNodes } from "./gitaly-nodes.ts";
import { grpcObject } from "./grpc-object.ts";

/** The `repository` field of requests. */
export interface RepositoryMessage {
  readonly storageName: string;
  readonly relativePath: string;
}

/** A message as it arrives: `bytes` are Buffers, 64-bit numbers are strings, every field is there. */
// biome-ignore lint/suspicious/noExplicitAny: tests look into messages of every kind
export type Message = any;

export interface CallFailure {
  readonly code: status;
  readonly message: string;
  readonly detail: { readonly type: string; readonly message: Message } | undefined;
}

interface StreamOptions {
  readonly signal?: AbortSignal;
  /** The client sends each request only after the answer to the one before, and after this. */
  readonly betweenTurns?: () => Promise<unknown>;
}

let made = 0;

/** Calls one node as a program with Gitaly's client would. */
export class GitalyCaller {
  readonly #nodes: { readonly grpc: string; readonly http: string };

  readonly #metadata: () => Readonly<Record<string, string | Buffer>>;

  /** `metadata` is sent with each call of `call`, `failure` and `messages`. */
  constructor(nodes: { readonly grpc: string; readonly http: string }, metadata = (): Readonly<Record<string, string | Buffer>> => ({})) {
    this.#metadata = metadata;
    this.#nodes = nodes;
  }

  /** Creates a repository and pushes every ref of `work` to it, with HEAD at the branch of `work`. */
  async publish(work: TempRepo): Promise<RepositoryMessage> {
    const sha256 = (await work.git("rev-parse", "--show-object-format")) === "sha256";
    const defaultBranch = Buffer.from((await work.git("symbolic-ref", "HEAD")).replace("refs/heads/", ""), "latin1");
    const objectFormat = sha256 ? "OBJECT_FORMAT_SHA256" : "OBJECT_FORMAT_SHA1";
    const repository = await this.create({ defaultBranch, objectFormat });
    if ((await work.git("for-each-ref")) !== "") await work.git("push", "-q", "--mirror", this.urlOf(repository));
    return repository;
  }

  /** Creates an empty repository. */
  async create(options: object = {}): Promise<RepositoryMessage> {
    const repository = { storageName: "default", relativePath: `group/r${process.pid}-${made++}.git` };
    await this.call("gitaly.RepositoryService/CreateRepository", { repository, ...options });
    return repository;
  }

  /** The URL for stock git. */
  urlOf({ relativePath }: RepositoryMessage): string {
    return `http://${this.#nodes.http}/${relativePath}`;
  }

  /** The response of a call without streams. */
  async call(method: string, request: object): Promise<Message> {
    const [response] = await this.messages(method, request);
    return response;
  }

  /** Starts a call and reads only its first message, so that the node has to wait. Returns what cancels the call. */
  async hold(method: string, request: object): Promise<() => void> {
    const [service = "", name = ""] = method.split("/");
    const Client = service.split(".").reduce((at: Message, part) => at[part], grpcObject);
    const client = new Client(this.#nodes.grpc, credentials.createInsecure());
    const call = client[name](request, new Metadata());
    await new Promise((resolve, reject) => {
      call.on("error", reject);
      call.once("data", resolve);
    });
    call.pause();
    return () => {
      call.cancel();
      client.close();
    };
  }

  /** All responses of a call that the client reads slowly: `meanwhile` runs after the first one. */
  async messagesAround(method: string, request: object, meanwhile: () => Promise<unknown>): Promise<Message[]> {
    const [service = "", name = ""] = method.split("/");
    const Client = service.split(".").reduce((at: Message, part) => at[part], grpcObject);
    const client = new Client(this.#nodes.grpc, credentials.createInsecure());
    try {
      const received: Message[] = [];
      for await (const message of client[name](request, new Metadata())) if (received.push(message) === 1) await meanwhile();
      return received;
    } finally {
      client.close();
    }
  }

  /** How a call fails: its status, and its structured detail, for example of type `gitaly.FindTagError`. Throws if it succeeds. */
  async failure(method: string, request: object | readonly object[], options: StreamOptions = {}): Promise<CallFailure> {
    try {
      await this.messages(method, request, options);
    } catch (error) {
      const { code, details: message } = error as ServiceError;
      return { code, message, detail: detailOf(error as ServiceError) };
    }
    throw new Error(`${method} was expected to fail`);
  }

  /**
   * All responses of a call. A list of requests is a stream of them. Rejects with grpc-js' error.
   */
  async messages(method: string, request: object | readonly object[], options: StreamOptions = {}): Promise<Message[]> {
    const [service = "", name = ""] = method.split("/");
    const Client = service.split(".").reduce((at: Message, part) => at[part], grpcObject);
    const client = new Client(this.#nodes.grpc, credentials.createInsecure());
    try {
      const { requestStream, responseStream } = Client.service[name];
      const received: Message[] = [];
      await new Promise<void>((resolve, reject) => {
        const answered = (error: ServiceError | null, response: Message) => {
          if (error) return reject(error);
          received.push(response);
          resolve();
        };
        const last = responseStream ? [] : [answered];
        const metadata = new Metadata();
        for (const [key, value] of Object.entries(this.#metadata())) metadata.set(key, value);
        const call = requestStream ? client[name](metadata, ...last) : client[name](request, metadata, ...last);
        options.signal?.addEventListener("abort", () => call.cancel(), { once: true });
        if (responseStream) {
          call.on("data", (message: Message) => received.push(message));
          call.on("error", reject);
          call.on("end", resolve);
        }
        if (requestStream) writeAll(call, request as readonly object[], options.betweenTurns).catch(reject);
      });
      return received;
    } finally {
      client.close();
    }
  }
}

async function writeAll(call: Message, requests: readonly object[], betweenTurns: StreamOptions["betweenTurns"]): Promise<void> {
  for (const [at, request] of requests.entries()) {
    const answered = betweenTurns && at < requests.length - 1 ? Promise.race([once(call, "data"), once(call, "close")]) : undefined;
    if (!call.write(request)) await drained(call);
    await answered;
    if (answered) await betweenTurns?.();
  }
  call.end();
}

/** Resolves when the call takes more, or has ended. */
async function drained(call: Message): Promise<void> {
  const listening = new AbortController();
  const { signal } = listening;
  await Promise.race([once(call, "drain", { signal }), once(call, "close", { signal })]);
  listening.abort();
}

function detailOf(error: ServiceError): CallFailure["detail"] {
  const bytes = error.metadata?.get("grpc-status-details-bin")[0];
  if (!bytes) return undefined;
  const { details } = messageCodec<object, Message>("google.rpc.Status").decode(bytes as Buffer);
  const type = details[0]?.type_url.replace("type.googleapis.com/", "");
  return type === undefined ? undefined : { type, message: messageCodec<object, Message>(type).decode(details[0].value) };
}

/** Defines the same tests for a node of a cluster and, as a repeat, for one on a plain disk. */
export function onEachKindOfNode(define: (node: GitalyCaller) => void): void {
  const nodes: GitalyNodes = inject("gitalyNodes");
  const kinds: (keyof GitalyNodes)[] = omitsRepeats ? ["cluster"] : ["cluster", "standalone"];
  describe.each(kinds)("%s", (kind) => define(new GitalyCaller(nodes[kind])));
}
