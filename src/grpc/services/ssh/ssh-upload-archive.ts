import type { SSHUploadArchiveRequest__Output } from "../../../proto/gen/gitaly/SSHUploadArchiveRequest.ts";
import type { SSHUploadArchiveResponse } from "../../../proto/gen/gitaly/SSHUploadArchiveResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { bodyAfterFirst, firstMessage } from "../request-body.ts";
import { programMessages } from "./program-messages.ts";
import type { SshDeps } from "./ssh-upload-pack.ts";

const stdinOf = ({ stdin }: SSHUploadArchiveRequest__Output) => stdin;

/** SSHUploadArchive: `git archive --remote` over SSH. */
export function sshUploadArchive(deps: SshDeps) {
  return async function* (
    requests: AsyncIterable<SSHUploadArchiveRequest__Output>,
    call: CallContext,
  ): AsyncGenerator<SSHUploadArchiveResponse> {
    const messages = requests[Symbol.asyncIterator]();
    const { repository } = await firstMessage(messages, stdinOf, "non-empty stdin in first request");
    const name = targetRepository(repository, deps.storageNames);
    const request = { ...call, name, gitProtocol: "" };
    yield* programMessages("upload-archive", () => deps.sessions.uploadArchive(request, bodyAfterFirst(messages, stdinOf)));
    yield { exitStatus: { value: 0 } };
  };
}
