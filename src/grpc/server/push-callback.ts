import { CodedError, quarantineHolder, Semaphore } from "../../base/index.ts";
import type { Repository__Output } from "../../proto/gen/gitaly/Repository.ts";
import { valueAt } from "../../proto/index.ts";
import { isGone, type MemberView } from "../../routing/index.ts";
import type { LimitOptions } from "./call-permits.ts";
import { type Relay, relayedKey } from "./relay/relay.ts";
import type { RunningCall } from "./running-call.ts";
import type { Router } from "./server-call.ts";

export interface PushCallbackDeps {
  readonly relay: Relay;
  readonly view: () => MemberView;
}

/**
 * Recognizes callbacks: the reads with which GitLab inspects the quarantine of a push. Relays a callback to the member that holds the
 * quarantine, unless that is this node, whoever owns the repository. Leaves other calls to `otherwise`.
 */
export function pushCallback(options: LimitOptions, deps: PushCallbackDeps, otherwise: Router): Router {
  // Separate from the permits of local callbacks, or two nodes that relay to each other could deadlock.
  const permits = new Semaphore(options.maxConcurrentCalls, options.maxQueuedCalls);
  return (method) => {
    const { target, kind } = method.route;
    const route = otherwise(method);
    if (target === undefined || kind !== "read") return route;
    return async (call, name) => {
      const first = await call.first();
      const repository = first && (valueAt(first, target) as Repository__Output | null);
      if (!repository?.gitObjectDirectory) return await route(call, name);
      call.isCallback = true;
      const holder = quarantineHolder(repository.gitObjectDirectory);
      const view = deps.view();
      // A sidechannel cannot follow the call, and no call that has one reads a quarantine.
      const staysHere = call.metadata[relayedKey] !== undefined || call.metadata["gitaly-sidechannel-id"] !== undefined;
      if (holder === undefined || holder === view.self || staysHere) return false;
      const member = view.members.find(({ name, status, grpcAddress }) => name === holder && !isGone(status) && grpcAddress !== "");
      if (!member) throw new CodedError("failed_precondition", "the node that holds this git_object_directory is not a live member");
      using _permit = await permits.acquire(call.signal);
      if (await deps.relay.through(member, call as RunningCall)) return true;
      throw new CodedError("node_unavailable", `the relayed call to node ${member.name} failed`, { node: member.name });
    };
  };
}
