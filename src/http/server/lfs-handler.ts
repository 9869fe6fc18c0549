import {
  CodedError,
  type KnownRepository,
  type MemoryReservation,
  outlineJson,
  parseJson,
  type RepositoryName,
  readWholeBody,
} from "../../base/index.ts";
import type { LfsService, NodeLinks, Pointer } from "../../lfs/index.ts";
import { lfsNames, type RoutePolicy } from "../../policy/admission/index.ts";
import { relayHeader } from "../../policy/auth/index.ts";
import { repositoryPath } from "../site/index.ts";
import type { Admission } from "./admission.ts";
import { asSentBy } from "./client.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";
import type { Forwarder } from "./forwarder.ts";
import type { GatewayDeps } from "./gateway-options.ts";
import { type LfsUrl, parseLfsUrl } from "./repository-url.ts";
import { sendFile, unsatisfiedRangeHeader } from "./send-file.ts";

/** An LFS request whose repository and user are resolved. */
interface Call {
  readonly exchange: Exchange;
  readonly url: LfsUrl;
  readonly name: KnownRepository;
  readonly lfs: LfsService;
  /** What a JSON body draws on. */
  readonly memory: MemoryReservation | undefined;
  /** The name under which the user owns locks. */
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

/** The media type of LFS API requests and responses. */
export const lfsMediaType = "application/vnd.git-lfs+json";

/** Serves the Git LFS API. Every node in the ring serves every repository, since LFS objects are not on its disk. */
export class LfsHandler {
  readonly #deps: GatewayDeps;
  readonly #exchanges: Exchanges;
  readonly #forwarder: Forwarder;
  readonly #admission: Admission;
  readonly #routes: readonly Route[] = [
    { method: "POST", resource: /^objects\/batch$/, access: "read", serve: (call) => this.#batch(call) },
    { method: "POST", resource: /^objects\/verify$/, access: "write", serve: (call) => this.#verify(call) },
    { method: "GET", resource: /^objects\/([0-9a-f]{64})$/, access: "read", serve: (call, [oid = ""]) => this.#download(call, oid) },
    { method: "PUT", resource: uploadResource, access: "write", serve: (call, captured) => this.#upload(call, pointerOf(captured)) },
    { method: "HEAD", resource: uploadResource, access: "write", serve: (call, captured) => this.#reportOffset(call, pointerOf(captured)) },
    { method: "PATCH", resource: uploadResource, access: "write", serve: (call, captured) => this.#resume(call, pointerOf(captured)) },
    { method: "GET", resource: /^locks$/, access: "read", serve: (call) => this.#listLocks(call) },
    { method: "POST", resource: /^locks$/, access: "write", serve: (call) => this.#lock(call) },
    { method: "POST", resource: /^locks\/verify$/, access: "write", serve: (call) => this.#verifyLocks(call) },
    { method: "POST", resource: /^locks\/([\w-]{1,64})\/unlock$/, access: "write", serve: (call, [id = ""]) => this.#unlock(call, id) },
  ];

  constructor(deps: GatewayDeps, exchanges: Exchanges, forwarder: Forwarder, admission: Admission) {
    this.#deps = deps;
    this.#exchanges = exchanges;
    this.#forwarder = forwarder;
    this.#admission = admission;
  }

  /** Serves one request whose raw target is `target`. */
  async serve(target: string, exchange: Exchange): Promise<void> {
    exchange.sendError = ({ status, message, headers }, error) => sendJson(exchange, statusOf(error) ?? status, { message }, headers);
    const url = parseLfsUrl(target);
    if (!url) throw new CodedError("not_found", "not found");
    exchange.labels = { route: "info/lfs", relativePath: url.path, storageName: url.storageName };
    const { method = "" } = exchange.request;
    const routes = this.#routes.filter(({ resource }) => resource.test(url.resource));
    if (routes.length === 0) throw new CodedError("not_found", "no such LFS API endpoint");
    const route = routes.find((candidate) => candidate.method === method);
    if (!route)
      return sendJson(exchange, 405, { message: "method not allowed" }, { Allow: routes.map((other) => other.method).join(", ") });
    const { access, resource } = route;
    // No RPC is equivalent. The batch response of another node sends the uploads to that node, unless a proxy is in between.
    const routed = resource !== uploadResource || exchange.client.isBehindTrustedProxy;
    const policy: RoutePolicy = { access, limitKey: undefined, routed, audit: "request" };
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
        lfs: this.#deps.lfs(),
        user: caller.user || "anonymous",
      };
      await route.serve(call, resource.exec(url.resource)?.slice(1) ?? []);
    });
  }

  async #batch({ exchange, memory, url, name, lfs }: Call): Promise<void> {
    // A relayed URL has the hop marker, with which the relaying node would serve the transfers itself.
    const isRelayed = exchange.request.headers[relayHeader] !== undefined;
    const root = exchange.client.baseUrl + (isRelayed ? `${repositoryPath(name)}/info/lfs` : url.root);
    const links: NodeLinks = {
      download: (oid) => `${root}/objects/${oid}`,
      upload: ({ oid, size }) => `${root}/uploads/${oid}/${size}`,
      verify: `${root}/objects/verify`,
      authorization: exchange.request.headers.authorization,
    };
    const body = await this.#readJson({ exchange, memory });
    if ((body as { readonly operation?: unknown } | null)?.operation === "upload") {
      await this.#deps.access.admit(asUnrelayed(exchange), { access: "write", repository: name }, exchange.signal);
    }
    sendJson(exchange, 200, await lfs.batch(name, body, links, exchange.signal));
  }

  async #verify({ exchange, memory, name, lfs }: Call): Promise<void> {
    await lfs.verify(name, await this.#readJson({ exchange, memory }), exchange.signal);
    sendJson(exchange, 200, {});
  }

  async #download({ exchange, name, lfs }: Call, oid: string): Promise<void> {
    const file = await lfs.open(name, oid, exchange.signal);
    if (await sendFile(this.#exchanges, exchange, file, oid)) return;
    sendJson(exchange, 416, { message: "the range starts beyond the end of the file" }, unsatisfiedRangeHeader(file.sizeBytes));
  }

  async #upload({ exchange, name, lfs }: Call, pointer: Pointer): Promise<void> {
    await lfs.receive(name, pointer, undefined, this.#exchanges.body(exchange), exchange.signal);
    sendJson(exchange, 200, {});
  }

  /** Together with `#resume`, this is the part of the tus protocol that git-lfs uses. */
  async #reportOffset({ exchange, name, lfs }: Call, pointer: Pointer): Promise<void> {
    const offset = await lfs.receivedBytes(name, pointer, exchange.signal);
    const headers = { ...exchange.headers, ...tusVersion, "Upload-Offset": String(offset), "Upload-Length": String(pointer.size) };
    exchange.response.writeHead(200, headers).end();
  }

  async #resume({ exchange, name, lfs }: Call, pointer: Pointer): Promise<void> {
    const offset = Number(exchange.request.headers["upload-offset"] ?? Number.NaN);
    if (!Number.isSafeInteger(offset) || offset < 0)
      throw new CodedError("invalid_argument", "the header Upload-Offset is missing or malformed");
    const received = await lfs.receive(name, pointer, offset, this.#exchanges.body(exchange), exchange.signal);
    exchange.response.writeHead(204, { ...exchange.headers, ...tusVersion, "Upload-Offset": String(received) }).end();
  }

  async #lock({ exchange, memory, name, lfs, user }: Call): Promise<void> {
    const { created, lock } = await lfs.lock(name, await this.#readJson({ exchange, memory }), user, exchange.signal);
    sendJson(exchange, created ? 201 : 409, created ? { lock } : { lock, message: `${lock.owner.name} has locked this file already` });
  }

  async #unlock({ exchange, memory, name, lfs, user }: Call, id: string): Promise<void> {
    sendJson(exchange, 200, { lock: await lfs.unlock(name, id, await this.#readJson({ exchange, memory }), user, exchange.signal) });
  }

  async #listLocks({ exchange, url, name, lfs }: Call): Promise<void> {
    const param = (key: string) => url.query.get(key) || undefined;
    const limit = Number.parseInt(param("limit") ?? "", 10) || undefined;
    const { locks, next } = await lfs.locks(
      name,
      { path: param("path"), id: param("id"), cursor: param("cursor"), limit },
      exchange.signal,
    );
    sendJson(exchange, 200, { locks, next_cursor: next });
  }

  async #verifyLocks({ exchange, memory, name, lfs, user }: Call): Promise<void> {
    const { locks, next } = await lfs.locksBeforePush(name, await this.#readJson({ exchange, memory }), exchange.signal);
    const isOwn = ({ owner }: (typeof locks)[0]) => owner.name === user;
    sendJson(exchange, 200, { ours: locks.filter(isOwn), theirs: locks.filter((lock) => !isOwn(lock)), next_cursor: next });
  }

  async #readJson({ exchange, memory }: Pick<Call, "exchange" | "memory">): Promise<unknown> {
    const tooLarge = () => new CodedError("limit_exceeded", "an LFS request may have at most 4 MiB of JSON", { maxJsonBytes });
    const bytes = await readWholeBody(counted(this.#exchanges.body(exchange), memory), maxJsonBytes, tooLarge);
    await outlineJson(bytes, maxJsonValues);
    const json = parseJson(bytes.toString("utf8"));
    if (json === undefined) throw new CodedError("invalid_argument", "the request is not JSON");
    return json;
  }
}

/** The request as its client sent it. The credential of a relaying node holds only for the access that the URL needs. */
function asUnrelayed({ request: { method, headers }, client, principal }: Exchange): ReturnType<typeof asSentBy> {
  const sender = { ...client, address: principal?.address ?? client.address };
  return asSentBy(sender, { method, headers: { ...headers, [relayHeader]: undefined } });
}

/** A body is in memory as chunks, joined, as text and as parsed strings. */
async function* counted(body: AsyncIterable<Uint8Array>, memory: MemoryReservation | undefined): AsyncGenerator<Uint8Array> {
  for await (const chunk of body) {
    memory?.grow(4 * chunk.length);
    yield chunk;
  }
}

/** Status codes that git-lfs handles specially. */
function statusOf(error: unknown): number | undefined {
  // It shows the message instead of "fatal error".
  return CodedError.is(error, "limit_exceeded") && error.fields["errno"] !== undefined ? 507 : undefined;
}

const uploadResource = /^uploads\/([0-9a-f]{64})\/(\d{1,15})$/;

function pointerOf([oid = "", size]: readonly string[]): Pointer {
  return { oid, size: Number(size) };
}

function sendJson(
  { response, headers }: Exchange,
  status: number,
  body: unknown,
  extraHeaders: Readonly<Record<string, string>> = {},
): void {
  response.writeHead(status, { ...headers, "Content-Type": lfsMediaType, ...extraHeaders });
  response.end(`${JSON.stringify(body)}\n`);
}
