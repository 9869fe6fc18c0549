import type { SSHUploadPackRequest__Output } from "../../../proto/gen/gitaly/SSHUploadPackRequest.ts";
import type { SSHUploadPackResponse } from "../../../proto/gen/gitaly/SSHUploadPackResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { fetchVisibility } from "../hidden-refs.ts";
import { bodyAfterFirst, firstMessage } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { programMessages } from "./program-messages.ts";

export type SshDeps = Pick<ServicesDeps, "storageNames" | "sessions">;

const stdinOf = ({ stdin }: SSHUploadPackRequest__Output) => stdin;

/** SSHUploadPack: a fetch over SSH, with both directions as streams of messages. */
export function sshUploadPack(deps: SshDeps) {
  return async function* (requests: AsyncIterable<SSHUploadPackRequest__Output>, call: CallContext): AsyncGenerator<SSHUploadPackResponse> {
    const messages = requests[Symbol.asyncIterator]();
    const { repository, gitConfigOptions, gitProtocol } = await firstMessage(messages, stdinOf, "non-empty stdin in first request");
    const name = targetRepository(repository, deps.storageNames);
    const visibility = fetchVisibility(repository, gitConfigOptions);
    const request = { ...call, name, gitProtocol, ...visibility };
    yield* programMessages("upload-pack", () => deps.sessions.uploadPack(request, bodyAfterFirst(messages, stdinOf)));
  };
}
