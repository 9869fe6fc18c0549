import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { refsToHide } from "../hidden-refs.ts";
import { bodyAfterFirst, firstMessage } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { dataMessages } from "./byte-messages.ts";
import { checkGitConfigOptions } from "./git-config-options.ts";

const dataOf = ({ data }: RequestOf<"PostReceivePack">) => data;

/** PostReceivePack: the same as `POST git-receive-pack`, with the request and the response as streams of messages. */
export function postReceivePack(deps: Pick<ServicesDeps, "storageNames" | "smartHttp" | "repositories" | "clock">) {
  return async function* (
    requests: AsyncIterable<RequestOf<"PostReceivePack">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"PostReceivePack">> {
    const messages = requests[Symbol.asyncIterator]();
    const { repository, glId, glUsername, glRepository, gitConfigOptions, gitProtocol } = await firstMessage(messages, dataOf);
    if (glId === "") throw new CodedError("invalid_argument", "empty GlId");
    const name = targetRepository(repository, deps.storageNames);
    const config = checkGitConfigOptions(gitConfigOptions);
    const consistency = new CallerConsistency(deps, call);
    const request = {
      ...call,
      name,
      gitProtocol,
      hideRefs: refsToHide("git-receive-pack", repository, config, glRepository),
      caller: {
        ...call.caller,
        maxPackBytes: config.maxPackBytes,
        user: glUsername || glId,
        glId,
        glRepository,
        glProjectPath: repository?.glProjectPath ?? "",
        protocol: "http" as const,
      },
    };
    yield* dataMessages(await deps.smartHttp.receivePack(request, bodyAfterFirst(messages, dataOf)));
    // git already has its complete response here, so waiting for the index does not delay it.
    await consistency.changed(name);
  };
}
