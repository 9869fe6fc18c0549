import { CodedError } from "../base/index.ts";
import type { MemberInfo, MemberView } from "../routing/index.ts";
import { grpcPeerOf, type PeerCredentials, peerClient } from "./peer-client.ts";

const connectTimeoutMs = 10_000;
/** A node lists its cache and the pool, and waits for requests that read the files. */
const deadlineMs = 10 * 60_000;

/**
 * Requests a cache purge from every other member, even those that have failed or left: their disks still exist. Resolves with one line for
 * each that did not purge.
 */
export async function purgeOtherCaches(
  relativePath: string,
  { self, members }: MemberView,
  credentials: PeerCredentials,
  signal: AbortSignal,
): Promise<readonly string[]> {
  const purge = async (member: MemberInfo): Promise<readonly string[]> => {
    const problem = (reason: string) => [`the cache of node ${member.name} was not purged: ${reason}`];
    try {
      await using client = peerClient(grpcPeerOf(member), credentials, connectTimeoutMs);
      const { node } = await client.cluster.purgeCache({ relativePath }, { signal, deadlineMs });
      return node === member.name ? [] : problem(`node ${node} responded at its address`);
    } catch (error) {
      if (signal.aborted || !CodedError.is(error)) throw error;
      return problem(error.message);
    }
  };
  return (await Promise.all(members.filter(({ name, grpcAddress }) => name !== self && grpcAddress !== "").map(purge))).flat();
}
