import { Agent as HttpAgent } from "node:http";
import { Agent as HttpsAgent } from "node:https";
import { bypassesProxy, type Environment, proxyOf } from "./store-proxy.ts";

const pool = { keepAlive: true, maxSockets: 128 };

/** A connection pool for one endpoint. It obeys the proxy variables. Errors: `bad_config`. */
export async function createStoreAgent(endpoint: string, env: Environment): Promise<HttpAgent> {
  const { protocol, hostname, port } = new URL(endpoint);
  const isTls = protocol === "https:";
  const destination = { host: hostname.replace(/^\[|\]$/g, ""), port: Number(port || (isTls ? 443 : 80)) };
  const proxy = bypassesProxy(destination, env) ? undefined : proxyOf(isTls ? "https" : "http", env);
  if (!proxy) return isTls ? new HttpsAgent(pool) : new HttpAgent(pool);
  if (isTls) return new (await import("https-proxy-agent")).HttpsProxyAgent(proxy, pool);
  return new (await import("http-proxy-agent")).HttpProxyAgent(proxy, pool);
}
