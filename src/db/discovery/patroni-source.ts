import {
  abortable,
  type Clock,
  CodedError,
  linkSignals,
  readWholeBody,
  sendHttpRequest,
  sharedAbortController,
  startDeadline,
} from "../../base/index.ts";
import type { DiscoveredServer, DiscoveryAnswer, DiscoverySource } from "./source.ts";

/** A server's response to a GET request. */
interface HttpAnswer {
  readonly status: number;
  readonly body: string;
}

/** Requests a URL over HTTP or HTTPS on a new connection. Rejects if `signal` aborts or the body exceeds 1 MiB. */
type HttpGet = (url: URL, signal: AbortSignal) => Promise<HttpAnswer>;

const maxBodyBytes = 1024 * 1024;

const httpGet: HttpGet = async (url, signal) => {
  const response = await sendHttpRequest(url, { headers: { accept: "application/json", connection: "close" } }, signal).response;
  const tooLarge = () => new CodedError("limit_exceeded", "an HTTP response is too long", { maxBodyBytes });
  const bytes = await abortable(readWholeBody(response, maxBodyBytes, tooLarge), signal);
  return { status: response.statusCode ?? 0, body: bytes.toString("utf8") };
};

/** A cluster managed by Patroni. */
export interface PatroniSourceOptions {
  /** Base URLs of the members' REST API, such as `http://db1:8008`. Every member can list the whole cluster. */
  readonly endpoints: readonly string[];
}

export interface PatroniSourceDeps {
  readonly clock: Clock;
  readonly get?: HttpGet;
}

/** If an endpoint does not answer within this time, the next one is asked as well. */
const hedgeMs = 300;
const maxEndpoints = 64;

/** Asks Patroni for the members of its cluster. The roles are hints, since Patroni's answers lag behind failovers by some seconds. */
export class PatroniSource implements DiscoverySource {
  readonly name = "patroni";
  readonly #endpoints: readonly URL[];
  readonly #deps: PatroniSourceDeps;
  /** Index of the endpoint that answered last. It is asked first. */
  #first = 0;

  constructor(options: PatroniSourceOptions, deps: PatroniSourceDeps) {
    const { endpoints } = options;
    if (!Array.isArray(endpoints) || endpoints.length === 0 || endpoints.length > maxEndpoints) {
      throw new CodedError("bad_config", "Patroni needs at least one endpoint, and not too many", {
        key: "discovery.endpoints",
        maxEndpoints,
      });
    }
    this.#endpoints = endpoints.map(clusterUrl);
    this.#deps = deps;
  }

  async lookup(signal: AbortSignal): Promise<DiscoveryAnswer> {
    signal.throwIfAborted();
    const stop = sharedAbortController();
    using linked = linkSignals(signal, stop.signal);
    const order = this.#endpoints.map((_, i) => (this.#first + i) % this.#endpoints.length);
    const failures: unknown[] = [];
    try {
      const { index, servers } = await this.#race(order, failures, linked.signal);
      this.#first = index;
      return { servers };
    } catch (error) {
      signal.throwIfAborted();
      throw new CodedError("node_unavailable", "no Patroni endpoint responds", { failures: failures.map(String) }, { cause: error });
    } finally {
      stop.abort();
    }
  }

  /** Returns the first valid answer. Asks the next endpoint as soon as one fails or takes longer than `hedgeMs`. */
  async #race(order: readonly number[], failures: unknown[], signal: AbortSignal): Promise<{ index: number; servers: DiscoveredServer[] }> {
    const attempts: Promise<{ index: number; servers: DiscoveredServer[] }>[] = [];
    for (const index of order) {
      const attempt = this.#ask(this.#endpoints[index] as URL, signal).then((servers) => ({ index, servers }));
      attempt.catch((error) => failures.push(error));
      attempts.push(attempt);
      using patience = startDeadline(this.#deps.clock, hedgeMs, signal);
      const outcome = await abortable(Promise.race([attempt, Promise.any(attempts)]), patience.signal).catch(() => undefined);
      if (outcome) return outcome;
      if (signal.aborted) break;
    }
    return await Promise.any(attempts);
  }

  async #ask(url: URL, signal: AbortSignal): Promise<DiscoveredServer[]> {
    const { get = httpGet } = this.#deps;
    return serversOfCluster(await get(url, signal));
  }
}

function clusterUrl(endpoint: string): URL {
  if (!URL.canParse(endpoint) || !/^https?:\/\//.test(endpoint)) {
    throw new CodedError("bad_config", "an endpoint of Patroni must be a URL such as http://HOST:PORT", { key: "discovery.endpoints" });
  }
  const url = new URL(endpoint);
  url.pathname = `${url.pathname.replace(/\/$/, "")}/cluster`;
  return url;
}

const leaders: ReadonlySet<unknown> = new Set(["leader", "master", "primary"]);
const followers: ReadonlySet<unknown> = new Set(["replica", "sync_standby", "quorum_standby", "standby_leader"]);
// Newer versions of Patroni report replicas as "streaming" or "in archive recovery".
const serving: ReadonlySet<unknown> = new Set(["running", "streaming", "in archive recovery"]);

/** Returns the members that serve requests. Errors: `node_unavailable`, `protocol_error`. */
function serversOfCluster({ status, body }: HttpAnswer): DiscoveredServer[] {
  if (status !== 200) throw new CodedError("node_unavailable", "Patroni did not return its cluster", { status });
  let members: unknown;
  try {
    members = (JSON.parse(body) as { members?: unknown } | null)?.members;
  } catch (error) {
    throw new CodedError("protocol_error", "cannot parse a Patroni response", {}, { cause: error });
  }
  if (!Array.isArray(members)) throw new CodedError("protocol_error", "a Patroni response contains no list of members");
  return members.flatMap((member: Record<string, unknown> | null) => {
    if (typeof member !== "object" || member === null) return [];
    const { host, port, role, state, name, tags } = member;
    if (typeof host !== "string" || typeof port !== "number" || !serving.has(state)) return [];
    const isFollower = followers.has(role);
    if (isFollower && (tags as { noloadbalance?: unknown } | undefined)?.noloadbalance === true) return [];
    const known = leaders.has(role) ? ("primary" as const) : isFollower ? ("replica" as const) : undefined;
    return [{ host, port, ...(known ? { role: known } : {}), ...(typeof name === "string" ? { name } : {}) }];
  });
}
