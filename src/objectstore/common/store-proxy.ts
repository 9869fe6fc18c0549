import { Agent as HttpAgent } from "node:http";
import { Agent as HttpsAgent } from "node:https";
import { BlockList, isIP } from "node:net";
import { type Clock, CodedError } from "../../base/index.ts";
import { withConnectTimeout } from "./connect-timeout.ts";

const pool = { keepAlive: true, maxSockets: 128 };

/** Environment variables by name. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** Where a request goes. An IPv6 address has no brackets. */
export interface Destination {
  readonly host: string;
  readonly port: number;
}

const loopback = ["localhost", "127.0.0.0/8", "::1"];

/** The proxy that `https_proxy` or `http_proxy` names, in lower or upper case. Errors: `bad_config`, without the proxy's password. */
export function proxyOf(scheme: "http" | "https", env: Environment): URL | undefined {
  const value = variable(`${scheme}_proxy`, env);
  if (value === "") return undefined;
  const text = value.includes("://") ? value : `http://${value}`;
  if (URL.canParse(text) && /^https?:/i.test(text)) return new URL(text);
  throw new CodedError("bad_config", `${scheme.toUpperCase()}_PROXY is not an http:// or https:// URL`);
}

/**
 * True for loopback, and for what `no_proxy` lists: `*`, domains with their subdomains, addresses and CIDR ranges, the first three with an
 * optional port.
 */
export function bypassesProxy(destination: Destination, env: Environment): boolean {
  const entries = variable("no_proxy", env)
    .toLowerCase()
    .split(/[\s,]+/);
  return [...loopback, ...entries].some((entry) => entry === "*" || matches(entry, destination));
}

function matches(entry: string, { host, port }: Destination): boolean {
  const [, name = entry, entryPort] = /^\[(.+)\](?::(\d+))?$/.exec(entry) ?? /^([^:]+):(\d+)$/.exec(entry) ?? [];
  if (entryPort !== undefined && Number(entryPort) !== port) return false;
  if (isIP(host) !== 0) return isInRange(host, name);
  const domain = name.replace(/^\*?\./, "");
  return domain !== "" && `.${host.toLowerCase()}`.endsWith(`.${domain}`);
}

function isInRange(address: string, range: string): boolean {
  const [, network = "", bits] = /^([^/]+)(?:\/(\d+))?$/.exec(range) ?? [];
  if (isIP(network) !== isIP(address)) return false;
  const [family, maxBits] = isIP(address) === 4 ? (["ipv4", 32] as const) : (["ipv6", 128] as const);
  const list = new BlockList();
  list.addSubnet(network, Math.min(Number(bits ?? maxBits), maxBits), family);
  return list.check(address, family);
}

function variable(name: string, env: Environment): string {
  return env[name] || env[name.toUpperCase()] || "";
}

/** A connection pool for one endpoint. It obeys the proxy variables. Errors: `bad_config`. */
export async function createStoreAgent(endpoint: string, env: Environment, clock: Clock): Promise<HttpAgent> {
  const { protocol, hostname, port } = new URL(endpoint);
  const isTls = protocol === "https:";
  const destination = { host: hostname.replace(/^\[|\]$/g, ""), port: Number(port || (isTls ? 443 : 80)) };
  const proxy = bypassesProxy(destination, env) ? undefined : proxyOf(isTls ? "https" : "http", env);
  if (!proxy) return createDirectAgent(endpoint, clock);
  const ProxyAgent = isTls ? (await import("https-proxy-agent")).HttpsProxyAgent : (await import("http-proxy-agent")).HttpProxyAgent;
  return withConnectTimeout<HttpAgent>(new ProxyAgent(proxy, pool), clock);
}

/** A connection pool for one endpoint, without a proxy. */
export function createDirectAgent(endpoint: string, clock: Clock): HttpAgent {
  return withConnectTimeout(endpoint.startsWith("https:") ? new HttpsAgent(pool) : new HttpAgent(pool), clock);
}
