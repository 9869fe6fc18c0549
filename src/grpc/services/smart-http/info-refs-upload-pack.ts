import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import { type InfoRefsDeps, infoRefs } from "./info-refs.ts";

/** InfoRefsUploadPack: the response of `GET info/refs?service=git-upload-pack`. */
export function infoRefsUploadPack(deps: InfoRefsDeps) {
  return (request: RequestOf<"InfoRefsUploadPack">, call: CallContext): AsyncIterable<ResponseOf<"InfoRefsUploadPack">> =>
    infoRefs(deps, "git-upload-pack", request, call);
}
