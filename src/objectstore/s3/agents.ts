import { readFile } from "node:fs/promises";
import { type ClientRequest, Agent as HttpAgent } from "node:http";
import { Agent as HttpsAgent } from "node:https";
import { createSecureContext, rootCertificates, type SecureContext } from "node:tls";
import { type Clock, CodedError, errnoOf } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { withConnectTimeout } from "../common/connect-timeout.ts";
import { bypassesProxy, type Destination, type Environment, proxyOf } from "../common/store-proxy.ts";

/** What `http.request` needs of an agent. */
interface RequestAgent {
  addRequest(request: ClientRequest, options: Destination): void;
  destroy(): void;
}

/** The connection pools of an S3 client. */
export interface S3Agents {
  readonly httpAgent: HttpAgent;
  readonly httpsAgent: HttpsAgent;
}

const pool = { keepAlive: true, maxSockets: 128 };

/** Creates agents that obey the proxy variables and `AWS_CA_BUNDLE`. Errors: `bad_config`. */
export async function createS3Agents(
  endpoint: string | undefined,
  env: Environment,
  { logger, clock }: { readonly logger: Logger; readonly clock: Clock },
): Promise<S3Agents> {
  const limited = <A extends HttpAgent>(agent: A): A => withConnectTimeout(agent, clock);
  const tls = endpoint?.startsWith("http:") ? {} : await trustedCas(env);
  const httpAgent = limited(new HttpAgent(pool));
  const httpsAgent = limited(new HttpsAgent({ ...pool, ...tls }));
  const [httpProxy, httpsProxy] = [usableProxy("http", env, logger), usableProxy("https", env, logger)];
  if (httpProxy) route(httpAgent, limited(new (await import("http-proxy-agent")).HttpProxyAgent(httpProxy, { ...pool, ...tls })), tls, env);
  if (httpsProxy)
    route(httpsAgent, limited(new (await import("https-proxy-agent")).HttpsProxyAgent(httpsProxy, { ...pool, ...tls })), tls, env);
  return { httpAgent, httpsAgent };
}

/** Earlier releases ignored the variables, which may name a SOCKS proxy for git. Such a node keeps connecting directly. */
function usableProxy(scheme: "http" | "https", env: Environment, logger: Logger): URL | undefined {
  try {
    return proxyOf(scheme, env);
  } catch (error) {
    logger.warn("the S3 client ignores a proxy variable", { error });
    return undefined;
  }
}

/** Decides for each request, since the SDK's credential providers use the same agents to reach other hosts, such as STS. */
function route(agent: HttpAgent, proxyAgent: HttpAgent, tls: object, env: Environment): void {
  const [direct, proxy] = [agent, proxyAgent] as unknown as [RequestAgent, RequestAgent];
  const [addDirect, destroyDirect] = [direct.addRequest.bind(direct), direct.destroy.bind(direct)];
  direct.addRequest = (request, options) =>
    bypassesProxy(options, env) ? addDirect(request, options) : proxy.addRequest(request, { ...options, ...tls });
  direct.destroy = () => {
    destroyDirect();
    proxy.destroy();
  };
}

/** `AWS_CA_BUNDLE` adds to the CAs that Node trusts. */
async function trustedCas(env: Environment): Promise<{ readonly secureContext?: SecureContext }> {
  const path = env["AWS_CA_BUNDLE"];
  if (!path) return {};
  const bundle = await readFile(path, "utf8").catch((error: unknown) => {
    throw new CodedError("bad_config", `AWS_CA_BUNDLE cannot be read: ${path} (${errnoOf(error)})`);
  });
  if (!bundle.includes("-----BEGIN CERTIFICATE-----")) throw new CodedError("bad_config", `AWS_CA_BUNDLE has no PEM certificate: ${path}`);
  // Node has already warned if this file cannot be read.
  const extra = await readFile(env["NODE_EXTRA_CA_CERTS"] ?? "", "utf8").catch(() => "");
  return { secureContext: createSecureContext({ ca: [...rootCertificates, extra, bundle] }) };
}
