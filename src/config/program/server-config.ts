import type { HttpAuth } from "../../policy/auth/index.ts";
import type { Config, JoinAddress, ListenAddress } from "../config.ts";

/** Makes every field optional at every depth. Lists are replaced whole, so their entries stay as they are. */
type Optional<T> = T extends readonly unknown[] | ((...args: never[]) => unknown)
  ? T
  : T extends object
    ? { readonly [K in keyof T]?: Optional<T[K]> | undefined }
    : T;

type Database = Config["database"];

/** The fields of {@link Config} that hold a listener's address. */
type Listener = { [K in keyof Config]-?: NonNullable<Config[K]> extends ListenAddress ? K : never }[keyof Config];

/**
 * The configuration that a program gives to `createServer`. Every field is optional and has the default of `gitaly serve`. Durations are
 * milliseconds, sizes are bytes.
 */
export type ServerConfig = Optional<Omit<Config, Listener | "joinAddrs" | "httpAccess" | "database">> & {
  /** `"HOST:PORT"`, or an object. Port 0 picks a free port. */
  readonly [K in Listener]?: string | Optional<ListenAddress> | undefined;
} & {
  /** Members to join through, each a URL as for `--join-addr`, or an object. */
  readonly joinAddrs?: readonly (string | JoinAddress)[] | undefined;
  readonly database?:
    | (Optional<Omit<Database, "balancer" | "discovery">> & {
        readonly balancer?: Partial<Database["balancer"]> | undefined;
        readonly discovery?: Database["discovery"];
      })
    | undefined;
  readonly httpAccess?:
    | (Optional<Omit<Config["httpAccess"], "auth">> & {
        /** By default `auth.token`, if set, also protects HTTP. */
        readonly auth?: Optional<HttpAuth> | { readonly method: "none" } | undefined;
      })
    | undefined;
};
