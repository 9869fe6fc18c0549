import { CodedError, linkSignals } from "../../../base/index.ts";
import { Negotiation } from "../../../git/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { fetchVisibility } from "../hidden-refs.ts";
import { negotiationMessage } from "../negotiation-message.ts";
import type { InfoRefsDeps } from "./info-refs.ts";

/** PostUploadPackWithSidechannel: the same as `POST git-upload-pack`. The request and the response go through the sidechannel. */
export function postUploadPackWithSidechannel(deps: InfoRefsDeps) {
  return async (
    { repository, gitConfigOptions, gitProtocol }: RequestOf<"PostUploadPackWithSidechannel">,
    call: CallContext,
  ): Promise<ResponseOf<"PostUploadPackWithSidechannel">> => {
    const name = targetRepository(repository, deps.storageNames);
    const visibility = fetchVisibility(repository, gitConfigOptions);
    using channel = await call.openSidechannel();
    using linked = linkSignals(call.signal, channel.signal);
    const negotiation = new Negotiation();
    let failure: CodedError | undefined;
    const onFailure = (error: CodedError) => {
      failure = error;
    };
    const request = { ...call, name, gitProtocol, signal: linked.signal, onFailure, ...visibility };
    for await (const bytes of await deps.smartHttp.uploadPack(request, negotiation.observe(channel.requests))) await channel.write(bytes);
    await channel.end();
    if (failure) {
      if (failure.code !== "git_failed") throw failure;
      const status = failure.fields["exitCode"];
      throw new CodedError("git_failed", `running upload-pack: waiting for upload-pack: exit status ${status}`, failure.fields);
    }
    return { packfileNegotiationStatistics: negotiationMessage(negotiation.statistics) };
  };
}
