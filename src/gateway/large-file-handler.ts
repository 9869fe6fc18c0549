import {
  CodedError,
  type KnownRepository,
  type MemoryReservation,
  outlineJson,
  parseJson,
  type RepositoryName,
  readWholeBody,
} from "../base/index.ts";
import type { LargeFileService, NodeLinks, Pointer } from "../lfs/index.ts";
import { lfsNames, type RoutePolicy } from "../policy/index.ts";
import type { Admission } from "./admission.ts";
import { clientBaseUrl } from "./client-url.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { Forwarder } from "./forwarder.ts";
import type { GatewayDeps, GatewayOptions } from "./gateway-options.ts";
import { type LargeFileUrl, parseLargeFileUrl } from "./large-file-url.ts";
import { outsideOf, sendFile } from "./send-file.ts";

/** A request of git-lfs whose repository and sender are known. */
interface Call {
  readonly exchange: Exchange;
  readonly url: LargeFileUrl;
  readonly name: KnownRepository;
  readonly files: LargeFileService;
  /** What a JSON body draws on. */
  readonly memory: MemoryReservation | undefined;
  /** The name under which the sender owns locks. */
  readonly user: string;
}

interface Route {
  readonly method: string;
  readonly resource: RegExp;
  readonly access: "read" | "write";
  /** `captured` are the groups of `resource`. */
  readonly serve: (call: Call, captured: readonly string[]) => Promise<void>;
}

const maxJsonBytes = 4 * 1024 * 1024;
/** A full batch has about 3,000. */
const maxJsonValues = 20_000;
const tusVersion = { "Tus-Resumable": "1.0.0" };

/** The type of every message to and from git-lfs. */
export const largeFileMediaType = "application/vnd.git-lfs+json";

/** Serves the API of git-lfs. Every node in the ring serves every repository, since the LFS objects are not on its disk. */
export class LargeFileHandler {
  readonly #options: GatewayOptions;
  readonly #deps: GatewayDeps;
  readonly #exchanges: Exchanges;
  readonly #forwarder: Forwarder;
  readonly #admission: Admission;
  readonly #routes: readonly Route[] = [
    { method: "POST", resource: /^objects\/batch$/, access: "read", serve: (call) => this.#batch(call) },
    { method: "POST", resource: /^objects\/verify$/, access: "write", serve: (call) => this.#verify(call) },
    { method: "GET", resource: /^objects\/([0-9a-f]{64})$/, access: "read", serve: (call, [oid = ""]) => this.#download(call, oid) },
    { method: "PUT", resource: uploadResource, access: "write", serve: (call, captured) => this.#upload(call, pointerOf(captured)) },
    { method: "HEAD", resource: uploadResource, access: "write", serve: (call, captured) => this.#tellOffset(call, pointerOf(captured)) },
    { method: "PATCH", resource: uploadResource, access: "write", serve: (call, captured) => this.#resume(call, pointerOf(captured)) },
    { method: "GET", resource: /^locks$/, access: "read", serve: (call) => this.#listLocks(call) },
    { method: "POST", resource: /^locks$/, access: "write", serve: (call) => this.#lock(call) },
    { method: "POST", resource: /^locks\/verify$/, access: "write", serve: (call) => this.#locksBeforePush(call) },
    { method: "POST", resource: /^locks\/([\w-]{1,64})\/unlock$/, access: "write", serve: (call, [id = ""]) => this.#unlock(call, id) },
  ];

  constructor(options: GatewayOptions, deps: GatewayDeps, exchanges: Exchanges, forwarder: Forwarder, admission: Admission) {
    this.#options = options;
    this.#deps = deps;
    this.#exchanges = exchanges;
    this.#forwarder = forwarder;
    this.#admission = admission;
  }

  /** Serves one request whose raw target is `target`. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    exchange.sendError = ({ status, message, headers }, error) => sendJson(exchange, statusOf(error) ?? status, { message }, headers);
    const url = parseLargeFileUrl(target);
    if (!url) throw new CodedError("not_found", "not found");
    exchange.about = { route: "info/lfs", relativePath: url.path, storageName: url.storageName };
    const { method = "" } = exchange.request;
    const routes = this.#routes.filter(({ resource }) => resource.test(url.resource));
    if (routes.length === 0) throw new CodedError("not_found", "no such LFS API endpoint");
    const route = routes.find((candidate) => candidate.method === method);
    if (!route)
      return sendJson(exchange, 405, { message: "method not allowed" }, { Allow: routes.map((other) => other.method).join(", ") });
    const { access, resource } = route;
    // No RPC is equivalent. The batch response of another node sends the uploads to that node, so they are never relayed.
    const policy: RoutePolicy = { access, limitKey: undefined, routed: resource !== uploadResource, audit: "request" };
    const tail = `info/lfs/${url.resource}${url.query.size === 0 ? "" : `?${url.query}`}`;
    const forward = (repository: RepositoryName) =>
      this.#forwarder.relayIfWithdrawn({ access, repository, redirected: url.redirected }, tail, exchange);
    const named = { names: lfsNames(this.#admission.nameOf(url)), action: `${method} info/lfs/${url.resource}`, forward };
    await this.#admission.run(policy, named, exchange, async ({ repository, caller }) => {
      using memory = this.#deps.memory?.reserve();
      const call = {
        memory,
        exchange,
        url,
        name: repository as KnownRepository,
        files: this.#deps.largeFiles.value,
        user: caller.user || "anonymous",
      };
      await route.serve(call, resource.exec(url.resource)?.slice(1) ?? []);
    });
  }

  async #batch({ exchange, memory, url, name, files }: Call): Promise<void> {
    const root = clientBaseUrl(exchange.request, this.#options.advertisedUrl) + url.root;
    const links: NodeLinks = {
      download: (oid) => `${root}/objects/${oid}`,
      upload: ({ oid, size }) => `${root}/uploads/${oid}/${size}`,
      verify: `${root}/objects/verify`,
      authorization: exchange.request.headers.authorization,
    };
    const body = await this.#json({ exchange, memory });
    if ((body as { readonly operation?: unknown } | null)?.operation === "upload") {
      await this.#deps.access.admit(exchange.request, { access: "write", repository: name }, exchange.signal);
    }
    sendJson(exchange, 200, await files.batch(name, body, links, exchange.signal));
  }

  async #verify({ exchange, memory, name, files }: Call): Promise<void> {
    await files.verify(name, await this.#json({ exchange, memory }), exchange.signal);
    sendJson(exchange, 200, {});
  }

  async #download({ exchange, name, files }: Call, oid: string): Promise<void> {
    const file = await files.open(name, oid, exchange.signal);
    const sentBytes = await sendFile(exchange, file, oid, this.#options.idleTimeoutMs, this.#deps.clock);
    if (sentBytes === undefined)
      sendJson(exchange, 416, { message: "the range starts beyond the end of the file" }, outsideOf(file.sizeBytes));
    else this.#exchanges.metrics.sentBytes.add(sentBytes);
  }

  async #upload({ exchange, name, files }: Call, pointer: Pointer): Promise<void> {
    await files.receive(name, pointer, undefined, this.#exchanges.body(exchange), exchange.signal);
    sendJson(exchange, 200, {});
  }

  /** Together with `#resume`, this is the part of the tus protocol that git-lfs uses. */
  async #tellOffset({ exchange, name, files }: Call, pointer: Pointer): Promise<void> {
    const offset = await files.receivedBytes(name, pointer, exchange.signal);
    const headers = { ...exchange.headers, ...tusVersion, "Upload-Offset": String(offset), "Upload-Length": String(pointer.size) };
    exchange.response.writeHead(200, headers).end();
  }

  async #resume({ exchange, name, files }: Call, pointer: Pointer): Promise<void> {
    const offset = Number(exchange.request.headers["upload-offset"] ?? Number.NaN);
    if (!Number.isSafeInteger(offset) || offset < 0)
      throw new CodedError("invalid_argument", "the header Upload-Offset is missing or malformed");
    const received = await files.receive(name, pointer, offset, this.#exchanges.body(exchange), exchange.signal);
    exchange.response.writeHead(204, { ...exchange.headers, ...tusVersion, "Upload-Offset": String(received) }).end();
  }

  async #lock({ exchange, memory, name, files, user }: Call): Promise<void> {
    const { created, lock } = await files.lock(name, await this.#json({ exchange, memory }), user, exchange.signal);
    sendJson(exchange, created ? 201 : 409, created ? { lock } : { lock, message: `${lock.owner.name} has locked this file already` });
  }

  async #unlock({ exchange, memory, name, files, user }: Call, id: string): Promise<void> {
    sendJson(exchange, 200, { lock: await files.unlock(name, id, await this.#json({ exchange, memory }), user, exchange.signal) });
  }

  async #listLocks({ exchange, url, name, files }: Call): Promise<void> {
    const given = (key: string) => url.query.get(key) || undefined;
    const limit = Number.parseInt(given("limit") ?? "", 10) || undefined;
    const { locks, next } = await files.locks(
      name,
      { path: given("path"), id: given("id"), cursor: given("cursor"), limit },
      exchange.signal,
    );
    sendJson(exchange, 200, { locks, next_cursor: next });
  }

  async #locksBeforePush({ exchange, memory, name, files, user }: Call): Promise<void> {
    const { locks, next } = await files.locksBeforePush(name, await this.#json({ exchange, memory }), exchange.signal);
    const isOwn = ({ owner }: (typeof locks)[0]) => owner.name === user;
    sendJson(exchange, 200, { ours: locks.filter(isOwn), theirs: locks.filter((lock) => !isOwn(lock)), next_cursor: next });
  }

  async #json({ exchange, memory }: Pick<Call, "exchange" | "memory">): Promise<unknown> {
    const tooLarge = () => new CodedError("limit_exceeded", "an LFS request may have at most 4 MiB of JSON", { maxJsonBytes });
    const bytes = await readWholeBody(counted(this.#exchanges.body(exchange), memory), maxJsonBytes, tooLarge);
    await outlineJson(bytes, maxJsonValues);
    const json = parseJson(bytes.toString("utf8"));
    if (json === undefined) throw new CodedError("invalid_argument", "the request is not JSON");
    return json;
  }
}

/** A body is in memory as chunks, joined, as text and as parsed strings. */
async function* counted(body: AsyncIterable<Uint8Array>, memory: MemoryReservation | undefined): AsyncGenerator<Uint8Array> {
  for await (const chunk of body) {
    memory?.grow(4 * chunk.length);
    yield chunk;
  }
}

/** The statuses that git-lfs treats in its own way. */
function statusOf(error: unknown): number | undefined {
  if (!CodedError.is(error, "limit_exceeded")) return undefined;
  // It shows the message instead of "fatal error".
  if (error.fields["errno"] !== undefined) return 507;
  return undefined;
}

const uploadResource = /^uploads\/([0-9a-f]{64})\/(\d{1,15})$/;

function pointerOf([oid = "", size]: readonly string[]): Pointer {
  return { oid, size: Number(size) };
}

function sendJson({ response, headers }: Exchange, status: number, body: unknown, more: Readonly<Record<string, string>> = {}): void {
  response.writeHead(status, { ...headers, "Content-Type": largeFileMediaType, ...more });
  response.end(`${JSON.stringify(body)}\n`);
}
