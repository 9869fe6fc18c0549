import { CodedError, nextSlice } from "../../../base/index.ts";
import type { CreateBundleFromRefListRequest__Output } from "../../../proto/gen/gitaly/CreateBundleFromRefListRequest.ts";
import type { CreateBundleFromRefListResponse } from "../../../proto/gen/gitaly/CreateBundleFromRefListResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { bundleMessages } from "./bundle-messages.ts";

const linesPerChunk = 4096;

/** CreateBundleFromRefList: a git bundle of the refs that the messages name, excluding the history of those that start with `^`. */
export function createBundleFromRefList(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    requests: AsyncIterable<CreateBundleFromRefListRequest__Output>,
    call: CallContext,
  ): AsyncGenerator<CreateBundleFromRefListResponse> {
    const messages = requests[Symbol.asyncIterator]();
    const first = await messages.next();
    if (first.done) throw new CodedError("invalid_argument", "no request message");
    const name = targetRepository(first.value.repository, deps.storageNames);
    yield* bundleMessages(deps, name, linesOf(first.value, messages), call);
  };
}

async function* linesOf(
  first: CreateBundleFromRefListRequest__Output,
  messages: AsyncIterator<CreateBundleFromRefListRequest__Output>,
): AsyncGenerator<Uint8Array> {
  for (let item: typeof first | undefined = first; item; item = (await messages.next()).value) {
    const lines = await byteStrings(item.patterns);
    for (let at = 0; at < lines.length; at += linesPerChunk) {
      if (at > 0) await nextSlice();
      yield Buffer.from(`${lines.slice(at, at + linesPerChunk).join("\n")}\n`, "latin1");
    }
  }
}
