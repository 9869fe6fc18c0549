import { linkSignals } from "../../../base/index.ts";
import { Negotiation, sideBand } from "../../../git/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { fetchVisibility } from "../hidden-refs.ts";
import { negotiationMessage } from "../negotiation-message.ts";
import { programFailure } from "./program-failure.ts";
import type { SshDeps } from "./ssh-upload-pack.ts";

const bands = { stdout: 1, stderr: 2 } as const;

/** SSHUploadPackWithSidechannel: a fetch over SSH. The git protocol goes through the sidechannel. */
export function sshUploadPackWithSidechannel(deps: SshDeps) {
  return async (
    { repository, gitConfigOptions, gitProtocol }: RequestOf<"SSHUploadPackWithSidechannel">,
    call: CallContext,
  ): Promise<ResponseOf<"SSHUploadPackWithSidechannel">> => {
    const name = targetRepository(repository, deps.storageNames);
    const visibility = fetchVisibility(repository, gitConfigOptions);
    using channel = await call.openSidechannel();
    using linked = linkSignals(call.signal, channel.signal);
    const negotiation = new Negotiation();
    const request = { ...call, name, gitProtocol, signal: linked.signal, negotiation, ...visibility };
    try {
      for await (const { to, bytes } of await deps.sessions.uploadPack(request, channel.requests)) {
        for (const packet of sideBand(bands[to], bytes)) await channel.write(packet);
      }
    } catch (error) {
      // The client reads to the end of the stream before it looks at the error.
      if (!linked.signal.aborted) await channel.end();
      throw programFailure("upload-pack", error)?.error ?? error;
    }
    await channel.end();
    return { packfileNegotiationStatistics: negotiationMessage(negotiation.statistics) };
  };
}
