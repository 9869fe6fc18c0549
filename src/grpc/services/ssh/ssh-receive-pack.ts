import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { refsToHide } from "../hidden-refs.ts";
import { bodyAfterFirst, firstMessage } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkGitConfigOptions } from "../smart-http/git-config-options.ts";
import { programMessages } from "./program-messages.ts";
import type { SshDeps } from "./ssh-upload-pack.ts";

const stdinOf = ({ stdin }: RequestOf<"SSHReceivePack">) => stdin;

/** SSHReceivePack: a push over SSH, with both directions as streams of messages. */
export function sshReceivePack(deps: SshDeps & Pick<ServicesDeps, "repositories" | "clock">) {
  return async function* (
    requests: AsyncIterable<RequestOf<"SSHReceivePack">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"SSHReceivePack">> {
    const messages = requests[Symbol.asyncIterator]();
    const first = await firstMessage(messages, stdinOf, "non-empty data in first request");
    const { repository, glId, glUsername, glRepository, gitConfigOptions, gitProtocol } = first;
    if (glId === "") throw new CodedError("invalid_argument", "empty GlId");
    const name = targetRepository(repository, deps.storageNames);
    const config = checkGitConfigOptions(gitConfigOptions);
    const consistency = new CallerConsistency(deps, call);
    const { glProjectPath = "" } = repository ?? {};
    const { maxPackBytes = Number.POSITIVE_INFINITY, ...baseCaller } = call.caller;
    const caller = {
      ...baseCaller,
      user: glUsername || baseCaller.user || glId,
      glId,
      glRepository,
      glProjectPath,
      maxPackBytes: Math.min(maxPackBytes, config.maxPackBytes ?? Number.POSITIVE_INFINITY),
    };
    const hideRefs = refsToHide("git-receive-pack", repository, config, glRepository);
    const request = { ...call, name, gitProtocol, caller, hideRefs };
    yield* programMessages("receive-pack", () => deps.sessions.receivePack(request, bodyAfterFirst(messages, stdinOf)));
    // git already has its complete response here, so waiting for the index does not delay it.
    await consistency.changed(name);
  };
}
