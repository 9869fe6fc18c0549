import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { fetchVisibility } from "../hidden-refs.ts";
import { bodyAfterFirst, firstMessage } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { programMessages } from "./program-messages.ts";

export type SshDeps = Pick<ServicesDeps, "storageNames" | "sessions">;

const stdinOf = ({ stdin }: RequestOf<"SSHUploadPack">) => stdin;

/** SSHUploadPack: a fetch over SSH, with both directions as streams of messages. */
export function sshUploadPack(deps: SshDeps) {
  return async function* (
    requests: AsyncIterable<RequestOf<"SSHUploadPack">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"SSHUploadPack">> {
    const messages = requests[Symbol.asyncIterator]();
    const { repository, gitConfigOptions, gitProtocol } = await firstMessage(messages, stdinOf, "non-empty stdin in first request");
    const name = targetRepository(repository, deps.storageNames);
    const visibility = fetchVisibility(repository, gitConfigOptions);
    const request = { ...call, name, gitProtocol, ...visibility };
    yield* programMessages("upload-pack", () => deps.sessions.uploadPack(request, bodyAfterFirst(messages, stdinOf)));
  };
}
