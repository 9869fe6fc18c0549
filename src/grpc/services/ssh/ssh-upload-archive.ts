import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { bodyAfterFirst, firstMessage } from "../request-body.ts";
import { programMessages } from "./program-messages.ts";
import type { SshDeps } from "./ssh-upload-pack.ts";

const stdinOf = ({ stdin }: RequestOf<"SSHUploadArchive">) => stdin;

/** SSHUploadArchive: `git archive --remote` over SSH. */
export function sshUploadArchive(deps: SshDeps) {
  return async function* (
    requests: AsyncIterable<RequestOf<"SSHUploadArchive">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"SSHUploadArchive">> {
    const messages = requests[Symbol.asyncIterator]();
    const { repository } = await firstMessage(messages, stdinOf, "non-empty stdin in first request");
    const name = targetRepository(repository, deps.storageNames);
    const request = { ...call, name, gitProtocol: "" };
    yield* programMessages("upload-archive", () => deps.sessions.uploadArchive(request, bodyAfterFirst(messages, stdinOf)));
    yield { exitStatus: { value: 0 } };
  };
}
