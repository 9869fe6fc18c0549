import { httpAuthMethodOf } from "./http-access.ts";
import type { Values } from "./keys.ts";
import type { Merged } from "./merge.ts";

/** The authentication that a listener needs to bind to a non-loopback address. */
interface ListenerAuth {
  readonly isEnforced: (merged: Merged) => boolean;
  /** What the operator has to set. */
  readonly advice: (merged: Merged) => string;
}

const token: ListenerAuth = {
  isEnforced: ({ settings }) => settings.has("auth.token") && settings.get("auth.transitioning")?.value !== true,
  advice: ({ settings }) => (settings.has("auth.token") ? "turn auth.transitioning off" : "give auth.token"),
};
const http: ListenerAuth = {
  isEnforced: ({ settings }) => httpAuthMethodOf((key) => settings.get(key)?.value as Values[typeof key]) !== "none",
  advice: () => "give http.auth",
};

/**
 * Required authentication by listener. The metrics listener needs none: as in Gitaly it exists only if configured, and serves nothing else.
 */
export const listenerAuth: Readonly<Record<string, ListenerAuth>> = {
  gRPC: token,
  "gRPC over TLS": { ...token, isEnforced: (merged) => token.isEnforced(merged) || merged.settings.has("tls.client_ca_path") },
  HTTP: http,
  HTTPS: http,
  gossip: {
    isEnforced: ({ settings }) => {
      const keys = settings.get("cluster.encryption_keys")?.value as Values["cluster.encryption_keys"] | undefined;
      return keys !== undefined && keys.length > 0 && settings.get("cluster.encryption")?.value === "required";
    },
    advice: () => "give cluster.encryption_keys",
  },
};
