import { Agent as HttpAgent } from "node:http";
import { Agent as HttpsAgent } from "node:https";
import { CodedError } from "../../base/index.ts";

const options = { keepAlive: true, maxSockets: 128 };

/** A connection pool for a store's endpoint. It honours HTTP_PROXY, HTTPS_PROXY and NO_PROXY. Errors: `bad_config`. */
export async function createStoreAgent(endpoint: string): Promise<HttpAgent> {
  const isTls = endpoint.startsWith("https:");
  const proxy = (await import("proxy-from-env")).getProxyForUrl(endpoint);
  if (proxy === "") return isTls ? new HttpsAgent(options) : new HttpAgent(options);
  if (!URL.canParse(proxy) || !/^https?:/i.test(proxy)) {
    throw new CodedError("bad_config", `${isTls ? "HTTPS_PROXY" : "HTTP_PROXY"} is not an http or https URL`);
  }
  if (isTls) return new (await import("https-proxy-agent")).HttpsProxyAgent(proxy, options);
  return new (await import("http-proxy-agent")).HttpProxyAgent(proxy, options);
}
