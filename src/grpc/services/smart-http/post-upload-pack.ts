import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { fetchVisibility } from "../hidden-refs.ts";
import { bodyAfterFirst, firstMessage } from "../request-body.ts";
import { dataMessages } from "./byte-messages.ts";
import type { InfoRefsDeps } from "./info-refs.ts";

const dataOf = ({ data }: RequestOf<"PostUploadPack">) => data;

/** PostUploadPack: the same as `POST git-upload-pack`, with the request and the response as streams of messages. */
export function postUploadPack(deps: InfoRefsDeps) {
  return async function* (
    requests: AsyncIterable<RequestOf<"PostUploadPack">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"PostUploadPack">> {
    const messages = requests[Symbol.asyncIterator]();
    const { repository, gitConfigOptions, gitProtocol } = await firstMessage(messages, dataOf);
    const name = targetRepository(repository, deps.storageNames);
    const visibility = fetchVisibility(repository, gitConfigOptions);
    const request = { ...call, name, gitProtocol, ...visibility };
    yield* dataMessages(await deps.smartHttp.uploadPack(request, bodyAfterFirst(messages, dataOf)));
  };
}
