import { CodedError, nextSlice } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { bundleMessages } from "./bundle-messages.ts";

const linesPerChunk = 4096;

/** CreateBundleFromRefList: a git bundle of the refs that the messages name, excluding the history of those that start with `^`. */
export function createBundleFromRefList(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    requests: AsyncIterable<RequestOf<"CreateBundleFromRefList">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"CreateBundleFromRefList">> {
    const messages = requests[Symbol.asyncIterator]();
    const first = await messages.next();
    if (first.done) throw new CodedError("invalid_argument", "no request message");
    const name = targetRepository(first.value.repository, deps.storageNames);
    yield* bundleMessages(deps, name, linesOf(first.value, messages), call);
  };
}

async function* linesOf(
  first: RequestOf<"CreateBundleFromRefList">,
  messages: AsyncIterator<RequestOf<"CreateBundleFromRefList">>,
): AsyncGenerator<Uint8Array> {
  for (let item: typeof first | undefined = first; item; item = (await messages.next()).value) {
    const lines = await byteStrings(item.patterns);
    for (let at = 0; at < lines.length; at += linesPerChunk) {
      if (at > 0) await nextSlice();
      yield Buffer.from(`${lines.slice(at, at + linesPerChunk).join("\n")}\n`, "latin1");
    }
  }
}
