import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import { type InfoRefsDeps, infoRefs } from "./info-refs.ts";

/** InfoRefsReceivePack: the response of `GET info/refs?service=git-receive-pack`. */
export function infoRefsReceivePack(deps: InfoRefsDeps) {
  return (request: RequestOf<"InfoRefsReceivePack">, call: CallContext): AsyncIterable<ResponseOf<"InfoRefsReceivePack">> =>
    infoRefs(deps, "git-receive-pack", request, call);
}
