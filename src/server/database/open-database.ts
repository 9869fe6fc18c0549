import { createHash } from "node:crypto";
import { Backoff, type Clock, CodedError, decodeUrlPart, type LateInit, type Random, standardPostgresUrl } from "../../base/index.ts";
import { startEmbeddedPostgres } from "../../catalog/index.ts";
import type { DatabaseLocation } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { connectRedis, createLoadBalancer, type GivenLoadBalancerOptions, type LoadBalancer, Switches } from "../../db/index.ts";
import type { Logger, Metrics, Tracer } from "../../observability/index.ts";
import { type CloseStack, disposeAsync } from "../close-stack.ts";

interface OpenDatabaseDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly tracer?: Tracer | undefined;
  readonly closing: CloseStack;
  readonly database: LateInit<LoadBalancer>;
  readonly settings: DatabaseSettings;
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

/**
 * Opens the database and sets `deps.database`. Retries until it succeeds or `signal` aborts. Never rejects: without a database the node
 * serves everything but listings, and reports the reason.
 */
export async function openDatabase(location: DatabaseLocation, deps: OpenDatabaseDeps, signal: AbortSignal): Promise<void> {
  if (location.kind === "none") {
    deps.database.setReason("no database is known to this node; set database.url");
    return;
  }
  deps.database.setReason("the database is starting");
  const backoff = new Backoff({ firstMs: 1000, maxMs: 60_000 }, deps);
  while (!signal.aborted) {
    try {
      await open(location, deps, signal);
      return;
    } catch (error) {
      if (signal.aborted) return;
      deps.database.setReason(`${error instanceof Error ? error.message : "the database cannot be opened"}; database.url names another`);
      deps.logger.error("the node serves without a database: listings fail, everything else works", {
        error,
        database: describeDatabase(location),
      });
      if (CodedError.is(error, "bad_config")) return;
    }
    await backoff.wait(signal).catch(() => {});
  }
}

async function open(
  location: Exclude<DatabaseLocation, { kind: "none" }>,
  { closing, database, settings, ...parts }: OpenDatabaseDeps,
  signal: AbortSignal,
): Promise<void> {
  const { balancer, fleetWide, liveNodes } = settings;
  const switches = new Switches(balancer.switches, "web");
  const options = {
    ...balancer,
    ...(await serversOf(location, { ...parts, closing }, signal)),
    switches,
    followsLateWork: false,
    overload: { ...balancer.overload, ...(fleetWide ? { sharedBy: liveNodes } : {}) },
    sticking: { ...balancer.sticking, ...(await stickingOptions(settings, { ...parts, closing, switches })) },
  };
  database.set(closing.use("load balancer", await createLoadBalancer(options, parts), disposeAsync));
}

/** The servers at a location. Starts an embedded one, which `closing` stops. */
export async function serversOf(
  location: Exclude<DatabaseLocation, { kind: "none" }>,
  { closing, ...parts }: Pick<OpenDatabaseDeps, "clock" | "random" | "logger" | "closing">,
  signal: AbortSignal,
): Promise<Pick<GivenLoadBalancerOptions, "primary" | "replicas" | "discovery">> {
  if (location.kind === "urls") {
    const { kind: _kind, ...servers } = location;
    return servers;
  }
  const server = closing.use("embedded database", await startEmbeddedPostgres({ dir: location.directory }, parts, signal), disposeAsync);
  return { primary: server.url() };
}

/** The options for sticking, with a connection to Redis if that is the store. */
async function stickingOptions(
  { balancer, sticking: { store, redisUrl, secrets }, clusterId }: DatabaseSettings,
  { closing, logger, switches }: Pick<OpenDatabaseDeps, "closing" | "logger"> & { readonly switches: Switches },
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
