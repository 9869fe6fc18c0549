import { createHash } from "node:crypto";
import { abortable, CodedError, decodeUrlPart, deferred, standardPostgresUrl } from "../../base/index.ts";
import { type CatalogDatabase, startEmbeddedPostgres } from "../../catalog/index.ts";
import type { DatabaseLocation } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { connectRedis, createLoadBalancer, type GivenLoadBalancerOptions, type LoadBalancer, Switches } from "../../db/index.ts";
import type { Logger, Metrics, Tracer } from "../../observability/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { CloseStack, disposeAsync } from "../close-stack.ts";

interface OpenDatabaseDeps extends TaskDeps {
  readonly metrics: Metrics;
  readonly tracer?: Tracer | undefined;
}

/** How the node uses the servers, wherever they are. */
interface DatabaseSettings extends Pick<Config["database"], "balancer" | "sticking" | "fleetWide"> {
  readonly clusterId: string;
  /** The number of nodes that use the database now, this one included. */
  readonly liveNodes: () => number;
}

const secretParameter = /^user$|password|passwd|secret|token/i;

/** Formats the location for display, without user names and passwords. */
export function describeDatabase(location: DatabaseLocation): string {
  if (location.kind === "embedded") return `embedded in ${location.directory}`;
  if (location.kind === "none") return "none; set database.url";
  return withoutUserInfo(location.primary);
}

/** A database URL without user names and passwords, neither in the userinfo nor as parameters. Safe to show to other nodes and users. */
export function withoutUserInfo(given: string): string {
  const url = standardPostgresUrl(given);
  if (!URL.canParse(url) || !url.includes("://")) return "(not a url)";
  const parsed = new URL(url);
  parsed.username = "";
  parsed.password = "";
  for (const name of [...parsed.searchParams.keys()]) if (secretParameter.test(name)) parsed.searchParams.delete(name);
  return parsed.href;
}

/** The URLs for joining nodes, without passwords. They keep user names only if those tell two servers apart, as behind one pooler. */
export function urlsForPeers(urls: readonly string[]): string[] {
  const plain = urls.map(withoutUserInfo);
  const withUsers = urls.map(withoutPassword);
  return new Set(withUsers).size > new Set(plain).size ? withUsers : plain;
}

function withoutPassword(given: string): string {
  const plain = withoutUserInfo(given);
  if (!URL.canParse(plain)) return plain;
  const { searchParams, username } = new URL(standardPostgresUrl(given));
  const user = searchParams.get("user") || decodeUrlPart(username);
  const url = new URL(plain);
  if (user) url.searchParams.set("user", user);
  return url.href;
}

/** A node's database. Until it is open the node serves everything but listings, and reports the reason. */
export class NodeDatabase implements CatalogDatabase, AsyncDisposable {
  readonly #deps: OpenDatabaseDeps;
  readonly #closing: CloseStack;
  readonly #opened = deferred<LoadBalancer>();
  readonly #tried = deferred();
  #balancer: LoadBalancer | undefined;
  #problem = "the database is starting";
  /** An error that no retry can cure. */
  #badConfig: CodedError | undefined;

  constructor(deps: OpenDatabaseDeps) {
    this.#deps = deps;
    this.#closing = new CloseStack(deps.logger);
  }

  get balancer(): LoadBalancer | undefined {
    return this.#balancer;
  }

  get problem(): string {
    return this.#problem;
  }

  get tried(): Promise<void> {
    return this.#tried.promise;
  }

  whenOpen(signal: AbortSignal): Promise<LoadBalancer> {
    return abortable(this.#opened.promise, signal);
  }

  /** The task that tries to open the database until it succeeds. Undefined if there is no database. */
  openTask(location: DatabaseLocation, settings: DatabaseSettings): PeriodicTask | undefined {
    if (location.kind === "none") {
      this.#problem = "no database is known to this node; set database.url";
      this.#tried.resolve();
      return undefined;
    }
    const { clock, random, logger, tasks } = this.#deps;
    return new PeriodicTask(
      {
        name: "database_start",
        work: (signal) => this.#open(location, settings, signal),
        firstDelayMs: 0,
        intervalMs: Number.POSITIVE_INFINITY,
        retry: { firstMs: 1000, maxMs: 60_000 },
        failureLog: { level: "error", message: "the node serves without a database: listings fail, everything else works" },
      },
      { clock, random, tasks, logger: logger.child({ database: describeDatabase(location) }) },
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#closing.close();
  }

  async #open(location: KnownLocation, settings: DatabaseSettings, signal: AbortSignal): Promise<void> {
    if (this.#balancer) return;
    if (this.#badConfig) throw this.#badConfig;
    try {
      this.#balancer = await openBalancer(location, settings, this.#deps, this.#closing, signal);
      this.#opened.resolve(this.#balancer);
    } catch (error) {
      this.#problem = `${error instanceof Error ? error.message : "the database cannot be opened"}; database.url names another`;
      if (CodedError.is(error, "bad_config")) this.#badConfig = error;
      throw error;
    } finally {
      this.#tried.resolve();
    }
  }
}

type KnownLocation = Exclude<DatabaseLocation, { kind: "none" }>;

async function openBalancer(
  location: KnownLocation,
  settings: DatabaseSettings,
  deps: OpenDatabaseDeps,
  closing: CloseStack,
  signal: AbortSignal,
): Promise<LoadBalancer> {
  const { clock, random, logger, metrics, tracer } = deps;
  const { balancer, fleetWide, liveNodes } = settings;
  const switches = new Switches(balancer.switches, "web");
  const options = {
    ...balancer,
    ...(await serversOf(location, deps, closing, signal)),
    switches,
    followsLateWork: false,
    overload: { ...balancer.overload, ...(fleetWide ? { sharedBy: liveNodes } : {}) },
    sticking: { ...balancer.sticking, ...(await stickingOptions(settings, { logger, closing, switches })) },
  };
  return closing.use("load balancer", await createLoadBalancer(options, { clock, random, logger, metrics, tracer }), disposeAsync);
}

/** The servers at a location. Starts an embedded one, which `closing` stops. */
export async function serversOf(
  location: KnownLocation,
  deps: TaskDeps,
  closing: CloseStack,
  signal: AbortSignal,
): Promise<Pick<GivenLoadBalancerOptions, "primary" | "replicas" | "discovery">> {
  if (location.kind === "urls") {
    const { kind: _kind, ...servers } = location;
    return servers;
  }
  const server = closing.use("embedded database", await startEmbeddedPostgres({ dir: location.directory }, deps, signal), disposeAsync);
  return { primary: server.url() };
}

/** The options for sticking, with a connection to Redis if that is the store. */
async function stickingOptions(
  { balancer, sticking: { store, redisUrl, secrets }, clusterId }: DatabaseSettings,
  { closing, logger, switches }: { readonly closing: CloseStack; readonly logger: Logger; readonly switches: Switches },
) {
  if (store === "redis" && redisUrl !== undefined) {
    const { expirationMs } = balancer.sticking ?? {};
    const redis = await connectRedis(redisUrl, expirationMs === undefined ? {} : { expirationMs }, { logger, switches });
    return { store: closing.use("sticking store", redis, disposeAsync) };
  }
  // The audience keeps tokens of other clusters out: their positions belong to other databases.
  return store === "token" ? { secret: secrets ?? secretOf(clusterId), audience: clusterId } : {};
}

/** A secret that every node of the cluster derives from the cluster's id, for clusters that configure none. */
function secretOf(clusterId: string): Uint8Array {
  return createHash("sha256").update(`gitaly-consistency\0${clusterId}`).digest();
}
