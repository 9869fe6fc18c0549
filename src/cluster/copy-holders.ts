import type { CopyHolder } from "../repository/index.ts";
import type { MemberView } from "../routing/index.ts";
import { livenessOf } from "./membership/live-nodes.ts";
import { grpcPeerOf, type PeerCredentials, peerClient } from "./peer-client.ts";

/** The other live nodes, for a check of a repository. */
export function copyHolders(view: MemberView, storageName: string, credentials: PeerCredentials): readonly CopyHolder[] {
  const liveness = livenessOf(view);
  return view.members
    .filter(({ name }) => name !== view.self && liveness.get(name))
    .map((member) => ({
      name: member.name,
      async checkCopies(relativePath, { artifacts, repair }, signal) {
        await using client = peerClient(grpcPeerOf(member), credentials);
        return await client.cluster.checkCopies(
          { repository: { storageName, relativePath }, artifacts: [...artifacts], repair },
          { signal },
        );
      },
    }));
}
