import type { Caller } from "./caller.ts";
import { networkOf } from "./ip-bytes.ts";
import type { RepositoryName } from "./repository-name.ts";

/** On whose behalf a request runs. Shared resources are divided by it. Each request has its own object. */
export interface Requester {
  /** The key of the per-client limits. */
  readonly client: string;
  readonly repository: string;
}

/** A client is an IPv4 address or an IPv6 /64. */
export function newRequester({ address = "" }: Caller, repository: RepositoryName | undefined): Requester {
  return { client: networkOf(address) ?? "", repository: repository?.relativePath ?? "" };
}

const requester = Symbol("requester");

interface AttributedSignal extends AbortSignal {
  [requester]?: Requester;
}

/**
 * Attributes all work under a request's own signal, and under the signals derived from it, to `to`. The signal is the one value that
 * reaches every layer; AsyncLocalStorage would slow down every promise on Node 20.
 */
export function attribute(signal: AttributedSignal, to: Requester | undefined): void {
  if (to !== undefined) signal[requester] = to;
}

/** Undefined for the node's own work, and for batches of several requests. */
export function requesterOf(signal: AttributedSignal | undefined): Requester | undefined {
  return signal?.[requester];
}
