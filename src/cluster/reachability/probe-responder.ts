import { CodedError, Semaphore } from "../../base/index.ts";
import type { PeerProbes } from "../../grpc/services/index.ts";
import type { DialBackRequest__Output } from "../../proto/gen/gitaly_gossip/v1/DialBackRequest.ts";
import type { DialBackResponse } from "../../proto/gen/gitaly_gossip/v1/DialBackResponse.ts";
import type { ProbeRequest__Output } from "../../proto/gen/gitaly_gossip/v1/ProbeRequest.ts";
import type { ProbeResponse } from "../../proto/gen/gitaly_gossip/v1/ProbeResponse.ts";
import type { StoreWatch } from "../health/store-watch.ts";
import type { NodeStatus } from "../node-status.ts";
import type { PeerMonitor } from "./peer-monitor.ts";
import { endpointsOf, resultsMessage } from "./probe-messages.ts";
import { type TestPathsDeps, testPaths } from "./test-paths.ts";

export interface ProbeResponderDeps extends TestPathsDeps {
  readonly clusterId: string;
  readonly monitor: Pick<PeerMonitor, "probedBy" | "suspects">;
  readonly store: Pick<StoreWatch, "failure" | "reachedByPeer">;
  readonly status: Pick<NodeStatus, "cacheError">;
}

const maxConcurrentDialBacks = 32;

/** Responds to the requests with which peers test this node and the paths to themselves. */
export class ProbeResponder implements PeerProbes {
  readonly #deps: ProbeResponderDeps;
  readonly #dialBacks = new Semaphore(maxConcurrentDialBacks, 0);

  constructor(deps: ProbeResponderDeps) {
    this.#deps = deps;
  }

  probe(request: ProbeRequest__Output): Omit<ProbeResponse, "node"> {
    const { clusterId, monitor, store, status } = this.#deps;
    const caller = request.clusterId === clusterId ? endpointsOf(request.caller) : undefined;
    if (caller) monitor.probedBy(caller, request.suspects);
    if (caller && request.storeReached) store.reachedByPeer();
    return { clusterId, suspects: [...monitor.suspects], storeFailing: store.failure !== "", cacheFailing: status.cacheError !== "" };
  }

  async dialBack(request: DialBackRequest__Output, signal: AbortSignal): Promise<DialBackResponse> {
    const endpoints = endpointsOf(request.endpoints);
    if (!endpoints) throw new CodedError("invalid_argument", "endpoints must name a node and its addresses");
    using _permit = await this.#dialBacks.acquire(signal);
    return resultsMessage((await testPaths(endpoints, {}, this.#deps, signal)).results);
  }
}
