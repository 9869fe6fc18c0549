import { CodedError, errnoOf, writeFileAtomic } from "../base/index.ts";
import type { NodeAddresses } from "./gitaly-server.ts";

/**
 * Writes the node's name, pid and addresses to `file`, for scripts that wait until the node serves. Errors: `failed_precondition` if the
 * file cannot be written.
 */
export function writeReadyFile(file: string, facts: NodeAddresses): void {
  const { node, grpc, http, grpcs, https, gossip } = facts;
  try {
    writeFileAtomic(file, `${JSON.stringify({ node, pid: process.pid, grpc, http, grpcs, https, gossip })}\n`, 0o644);
  } catch (error) {
    throw new CodedError("failed_precondition", "the ready file cannot be written", { file, errno: errnoOf(error) }, { cause: error });
  }
}
