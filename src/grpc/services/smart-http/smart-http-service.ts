import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { infoRefsReceivePack } from "./info-refs-receive-pack.ts";
import { infoRefsUploadPack } from "./info-refs-upload-pack.ts";
import { postReceivePack } from "./post-receive-pack.ts";
import { postUploadPack } from "./post-upload-pack.ts";
import { postUploadPackWithSidechannel } from "./post-upload-pack-with-sidechannel.ts";

/** The calls of gitaly.SmartHTTPService. */
export function smartHttpService(deps: ServicesDeps): ServiceHandlers {
  return {
    InfoRefsUploadPack: infoRefsUploadPack(deps),
    InfoRefsReceivePack: infoRefsReceivePack(deps),
    PostUploadPack: postUploadPack(deps),
    PostUploadPackWithSidechannel: postUploadPackWithSidechannel(deps),
    PostReceivePack: postReceivePack(deps),
  };
}
