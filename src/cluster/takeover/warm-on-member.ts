import type { WarmedRepository, WarmOptions } from "../../maintenance/index.ts";
import type { MemberInfo } from "../../routing/index.ts";
import { grpcPeerOf, type PeerCredentials, peerClient } from "../peer-client.ts";

export interface WarmCalls extends PeerCredentials {
  readonly storageName: string;
}

/** A request must stay below gRPC's 4 MiB. Only very long paths reach this with 10,000 repositories. */
const maxRequestBytes = 3 * 1024 ** 2;
const entryBytes = 32;

/** Has another node fetch repositories. Yields once for each. Errors: those of `WarmRepositories`. */
export async function* warmOnMember(
  member: MemberInfo,
  paths: readonly string[],
  { storageName, ...credentials }: WarmCalls,
  signal: AbortSignal,
  options: WarmOptions = {},
): AsyncGenerator<Pick<WarmedRepository, "relativePath" | "problem">> {
  await using client = peerClient(grpcPeerOf(member), credentials);
  let remainingBytes = maxRequestBytes;
  const fitting = paths.filter((path) => {
    remainingBytes -= Buffer.byteLength(path) + entryBytes;
    return remainingBytes >= 0;
  });
  const repositories = fitting.map((relativePath) => ({ storageName, relativePath }));
  yield* client.cluster.warmRepositories({ repositories, ...options }, { signal });
}

/** Whether an owner has a repository in its cache. */
export interface OwnerWarmth {
  readonly node: string;
  /** Why it does not, human-readable; else "". */
  readonly problem: string;
}

/** Has nodes fetch one repository concurrently, before they become its owners. Never rejects; `signal` ends the wait. */
export function warmOwners(
  members: readonly MemberInfo[],
  warmOn: (member: MemberInfo) => AsyncIterable<Pick<WarmedRepository, "problem">>,
  signal: AbortSignal,
): Promise<readonly OwnerWarmth[]> {
  const problemOf = async (member: MemberInfo) => {
    // A call to a suspect may hang until its deadline.
    if (member.status !== "ready") return `its status is ${member.status}`;
    try {
      for await (const { problem } of warmOn(member)) return problem;
      return "it did not respond";
    } catch (error) {
      if (signal.aborted) return "it has not finished fetching in time";
      return error instanceof Error ? error.message : "it did not respond";
    }
  };
  return Promise.all(members.map(async (member) => ({ node: member.name, problem: await problemOf(member) })));
}
