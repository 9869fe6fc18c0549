import { httpGuardOf } from "./http-access.ts";
import type { Values } from "./keys.ts";
import type { Merged } from "./merge.ts";

/** What guards a listener, so that it may stand beyond loopback. */
interface Guard {
  readonly isUp: (merged: Merged) => boolean;
  /** What the operator has to set. */
  readonly advice: (merged: Merged) => string;
}

const token: Guard = {
  isUp: ({ settings }) => settings.has("auth.token") && settings.get("auth.transitioning")?.value !== true,
  advice: ({ settings }) => (settings.has("auth.token") ? "turn auth.transitioning off" : "give auth.token"),
};
const http: Guard = {
  isUp: ({ settings }) => httpGuardOf((key) => settings.get(key)?.value as Values[typeof key]) !== "none",
  advice: () => "give http.auth",
};

/** The guards by listener. That for metrics needs none: as in Gitaly it exists only if the operator names it, and serves nothing else. */
export const guards: Readonly<Record<string, Guard>> = {
  gRPC: token,
  "gRPC over TLS": { ...token, isUp: (merged) => token.isUp(merged) || merged.settings.has("tls.client_ca_path") },
  HTTP: http,
  HTTPS: http,
  gossip: {
    isUp: ({ settings }) => {
      const keys = settings.get("cluster.encryption_keys")?.value as Values["cluster.encryption_keys"] | undefined;
      return keys !== undefined && keys.length > 0 && settings.get("cluster.encryption")?.value === "required";
    },
    advice: () => "give cluster.encryption_keys",
  },
};
