/** How the pipeline treats the requests of one route. Every field is required, so that a new route cannot skip a policy by omission. */
export interface RoutePolicy {
  /** What the caller must be allowed to do with the repository, or with the node. `anything`: the route decides what each caller sees. */
  readonly access: "read" | "write" | "anything";
  /** The full name of the RPC whose configured limits apply; undefined if no RPC is equivalent. */
  readonly limitKey: string | undefined;
  /** Whether an owner of the repository serves the request, rather than the node that receives it. */
  readonly routed: boolean;
  /**
   * What the audit log gets besides failed authentication. `request`: a line for each request. `change`: a line for a request that is
   * refused before it runs; the code that makes the change logs the rest, with its details. `none`: nothing.
   */
  readonly audit: "request" | "change" | "none";
}

/** The policy of a route that reads a repository as the given RPC does, for example `CommitService/FindCommit`. */
export function readPolicy(rpc: `${string}Service/${string}`): RoutePolicy {
  return { access: "read", limitKey: `gitaly.${rpc}`, routed: true, audit: "request" };
}

/** The policy of a route that changes a repository as the given RPC does. */
export function writePolicy(rpc: `${string}Service/${string}`): RoutePolicy {
  return { access: "write", limitKey: `gitaly.${rpc}`, routed: true, audit: "change" };
}

/** The policy of a route that reads a repository in a way that no RPC with limits does. */
export const unlimitedRead: RoutePolicy = { access: "read", limitKey: undefined, routed: true, audit: "request" };

/** The policy of a route that is open to everybody. */
export const openPolicy: RoutePolicy = { access: "anything", limitKey: undefined, routed: false, audit: "none" };

/** The policy of a route that reads no repository's content: any node serves it, and no configured limit applies. */
export const localRead: RoutePolicy = { access: "read", limitKey: undefined, routed: false, audit: "none" };
