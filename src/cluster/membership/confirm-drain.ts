import { type Clock, Semaphore, startDeadline } from "../../base/index.ts";
import type { MemberInfo } from "../../routing/index.ts";
import type { MemberViews } from "./member-view.ts";

export interface ConfirmDrainDeps {
  readonly clock: Clock;
  readonly views: Pick<MemberViews, "current">;
  /** Sends this node's gossip state to the member over TCP. */
  readonly pushPull: (member: MemberInfo, signal: AbortSignal) => Promise<void>;
  /** This node's status in the member's view, queried over gRPC; undefined if it is not in that view. */
  readonly ownStatusAt: (member: MemberInfo, signal: AbortSignal) => Promise<string | undefined>;
}

const requestTimeoutMs = 1500;
const retryMs = 200;
const maxConcurrent = 16;

/**
 * Waits until every live peer knows that this node drains, or until `signal` aborts. Needs no UDP. Returns the names of the peers that have
 * not confirmed it. Never rejects.
 */
export async function confirmDrain(deps: ConfirmDrainDeps, signal: AbortSignal): Promise<readonly string[]> {
  const confirmed = new Set<string>();
  const permits = new Semaphore(maxConcurrent);
  const pending = () => {
    const { self, members } = deps.views.current;
    const live = members.filter(({ status, grpcAddress }) => grpcAddress !== "" && ["warming", "ready", "draining"].includes(status));
    return live.filter(({ name }) => name !== self && !confirmed.has(name));
  };
  const confirm = async (member: MemberInfo) => {
    using _permit = await permits.acquire(signal);
    if (await hasSeenDrain(member, deps, signal)) confirmed.add(member.name);
  };
  while (pending().length > 0 && !signal.aborted) {
    await Promise.allSettled(pending().map(confirm));
    if (pending().length > 0) await deps.clock.sleep(retryMs, signal).catch(() => {});
  }
  return pending().map(({ name }) => name);
}

async function hasSeenDrain(member: MemberInfo, { clock, pushPull, ownStatusAt }: ConfirmDrainDeps, signal: AbortSignal): Promise<boolean> {
  try {
    using deadline = startDeadline(clock, requestTimeoutMs, signal);
    await pushPull(member, deadline.signal);
    return true;
  } catch {
    // The gossip port may be blocked for TCP, while the update has arrived over UDP or through another member.
    using deadline = startDeadline(clock, requestTimeoutMs, signal);
    return (await ownStatusAt(member, deadline.signal)) !== "ready";
  }
}
