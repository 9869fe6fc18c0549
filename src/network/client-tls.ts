import { createSecureContext, type SecureContext } from "node:tls";
import { systemCas } from "./system-cas.ts";

interface CachedContext {
  readonly ca: string | undefined;
  readonly cert: string | undefined;
  readonly key: string | undefined;
  readonly context: SecureContext;
}

/** The most recent contexts. A process rarely has more than three: for nodes, for webhooks and for GitLab. */
const cache: CachedContext[] = [];
const maxCached = 8;

/** A client's TLS settings. Certificates and keys are PEM strings; the names are those of Node's own TLS options. */
export interface ClientTls {
  /** The CAs that the client trusts. Default: the system's CAs. */
  readonly ca?: string;
  /** The client certificate, for nodes that require one. */
  readonly cert?: string;
  /** The key of `cert`. */
  readonly key?: string;
  /** The name that the node's certificate must have. Default: the host in the node's address. */
  readonly servername?: string;
}

/** The secure context for a client's CAs and certificate. Cached, since creating one with all system CAs takes tens of milliseconds. */
export function secureContextOf({ ca = systemCas(), cert, key }: ClientTls): SecureContext {
  const cached = cache.find((entry) => entry.ca === ca && entry.cert === cert && entry.key === key);
  if (cached) return cached.context;
  const context = createSecureContext({ ...(ca === undefined ? {} : { ca }), ...(cert === undefined ? {} : { cert, key }) });
  cache.unshift({ ca, cert, key, context });
  cache.length = Math.min(cache.length, maxCached);
  return context;
}
