import { grpcUrl, Semaphore, startDeadline } from "../base/index.ts";
import type { Member__Output } from "../proto/gen/gitaly_gossip/v1/Member.ts";
import type { CliContext } from "./context.ts";
import type { ConnectTo } from "./with-client.ts";

const requestTimeoutMs = 1000;
const maxConcurrency = 64;

/** What a member says about itself. */
interface MemberReport {
  readonly fingerprint: string | null;
  readonly state: string;
}

/** Queries all members in parallel, with a timeout of 1 s each. Null for a member that does not respond. */
export async function fetchReports(
  members: readonly Member__Output[],
  connect: ConnectTo,
  context: CliContext,
  signal: AbortSignal,
): Promise<ReadonlyMap<string, MemberReport | null>> {
  const permits = new Semaphore(maxConcurrency);
  const results = members.map(async (member): Promise<[string, MemberReport | null]> => {
    using _permit = await permits.acquire(signal);
    return [member.name, await fetchReport(member, connect, context, signal)];
  });
  return new Map(await Promise.all(results));
}

async function fetchReport(
  member: Member__Output,
  connect: ConnectTo,
  { deps }: CliContext,
  signal: AbortSignal,
): Promise<MemberReport | null> {
  // Foreign gossip members have no gRPC address.
  if (member.grpcAddress === "" || member.status === "left") return null;
  using deadline = startDeadline(deps.clock, requestTimeoutMs, signal);
  try {
    await using client = connect(grpcUrl(member.grpcAddress, member.grpcTls));
    const { ringFingerprint, state } = await client.cluster.status({}, { signal: deadline.signal });
    return { fingerprint: ringFingerprint || null, state };
  } catch {
    signal.throwIfAborted();
    return null;
  }
}
