import { grpcUrl, Semaphore, startDeadline } from "../base/index.ts";
import type { Member__Output } from "../proto/gen/gitaly_gossip/v1/Member.ts";
import type { CliContext } from "./context.ts";
import type { ConnectTo } from "./with-client.ts";

const requestTimeoutMs = 1000;
const maxConcurrency = 64;

/** Fetches all members' ring fingerprints in parallel, with a timeout of 1 s each. Null for a member that does not respond. */
export async function fetchFingerprints(
  members: readonly Member__Output[],
  connect: ConnectTo,
  context: CliContext,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, string | null>> {
  const permits = new Semaphore(maxConcurrency);
  const results = members.map(async (member): Promise<[string, string | null]> => {
    using _permit = await permits.acquire(signal);
    return [member.name, await fetchFingerprint(member, connect, context, signal)];
  });
  return new Map(await Promise.all(results));
}

async function fetchFingerprint(
  member: Member__Output,
  connect: ConnectTo,
  { deps }: CliContext,
  signal: AbortSignal,
): Promise<string | null> {
  // Foreign gossip members have no gRPC address.
  if (member.grpcAddress === "" || member.status === "left") return null;
  using deadline = startDeadline(deps.clock, requestTimeoutMs, signal);
  try {
    await using client = connect(grpcUrl(member.grpcAddress, member.grpcTls));
    const { ringFingerprint } = await client.cluster.status({}, { signal: deadline.signal });
    return ringFingerprint || null;
  } catch {
    signal.throwIfAborted();
    return null;
  }
}
