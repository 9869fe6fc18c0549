import type { Placement, RepositoryName } from "../../base/index.ts";
import { decide, type MemberView, type ReadSpread } from "../../routing/index.ts";

/** The properties of a request that routing depends on. */
export interface RoutingRequest {
  readonly name: RepositoryName;
  /** Another node sent the request here. */
  readonly redirected: boolean;
  readonly kind: "read" | "write";
  readonly placement: Placement;
  /** The client's zone. Default: this node's. */
  readonly zone?: string | undefined;
  /** Whether an owner may redirect the request to another one, to spread the reads of a hot repository. */
  readonly mayMove: boolean;
}

/** A node that owns a repository and is ready. */
export interface Owner {
  readonly name: string;
  readonly baseUrl: string;
}

/** The nodes that should serve a request instead of this one, in order of preference. Empty if this node serves it. */
export function remoteOwners(view: MemberView, request: RoutingRequest, spread?: ReadSpread): readonly Owner[] {
  const { name, redirected, kind, placement, zone, mayMove } = request;
  if (redirected) return [];
  const intent = { kind, placement, zone, aware: true, hops: 0, knownOwners: mayMove ? undefined : Number.POSITIVE_INFINITY };
  const decision = decide(view, name, intent, { unawareClients: "serve" }, spread);
  if (decision.kind !== "redirect") return [];
  return decision.owners.flatMap((owner) => {
    const baseUrl = owner.status === "ready" && owner.name !== view.self ? safeBaseUrl(owner.httpUrl) : undefined;
    return baseUrl === undefined ? [] : [{ name: owner.name, baseUrl }];
  });
}

/** Returns the base URL that a peer announced, or undefined if it is not a plain HTTP URL that is safe in a header. */
function safeBaseUrl(text: string): string | undefined {
  if (!URL.canParse(text)) return undefined;
  const { protocol, host, pathname, search, hash, username, password } = new URL(text);
  const plain = search === "" && hash === "" && username === "" && password === "";
  return plain && (protocol === "http:" || protocol === "https:") ? `${protocol}//${host}${pathname}` : undefined;
}
