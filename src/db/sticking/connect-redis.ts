import { isIP } from "node:net";
import { backoffMs, CodedError } from "../../base/index.ts";
import { type Logger, silentLogger } from "../../observability/index.ts";
import type { SwitchValues } from "../switches.ts";
import { type RedisStickingOptions, RedisStickingStore } from "./redis-sticking-store.ts";

/** Collaborators of a store with its own connection; each has a default. */
export interface ConnectRedisDeps {
  readonly logger: Logger;
  readonly switches?: Pick<SwitchValues, "atomicSticking">;
}

const connectTimeoutMs = 2000;
const answerTimeoutMs = 2000;
const maxReconnectDelayMs = 2000;

/**
 * Opens a store on the Redis server at `url`, `redis://[USER[:PASSWORD]@]HOST[:PORT][/DB]` or `rediss://`. While the
 * server is unavailable, the client reconnects in the background and commands fail at once. Errors: `bad_config` if the
 * package `ioredis` is missing.
 */
export async function connectRedis(
  url: string,
  options: Partial<RedisStickingOptions> = {},
  { logger = silentLogger, switches }: Partial<ConnectRedisDeps> = {},
): Promise<RedisStickingStore & AsyncDisposable> {
  const { Redis } = await import("ioredis").catch((cause: unknown) => {
    throw new CodedError("bad_config", "a sticking store in Redis needs the npm package ioredis", {}, { cause });
  });
  const redis = new Redis(url, {
    connectTimeout: connectTimeoutMs,
    // Callers time out earlier, but the client would accumulate the commands that a hanging server does not answer.
    socketTimeout: answerTimeoutMs,
    // The client would accumulate commands for an unavailable server, and they would be outdated when it returns.
    enableOfflineQueue: false,
    maxRetriesPerRequest: 0,
    retryStrategy: (tries) => backoffMs(tries, 100, maxReconnectDelayMs),
    // After a failover the connection leads to a replica, and the name to the new primary.
    reconnectOnError: (error) => error.message.includes("READONLY"),
    ...serverName(url),
  });
  redis.on("error", (error) => logger.debug("redis connection failed", { error }));
  const store = new RedisStickingStore(options, { redis, ...(switches ? { switches } : {}) });
  return Object.assign(store, {
    [Symbol.asyncDispose]: async () => redis.disconnect(),
  });
}

/** TLS settings that send the URL's host as SNI, by which hosted services route. */
function serverName(url: string): { tls?: { servername: string } } {
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (parsed?.protocol !== "rediss:" || parsed.hostname.startsWith("[") || isIP(parsed.hostname)) return {};
  return { tls: { servername: parsed.hostname } };
}
