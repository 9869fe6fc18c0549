import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { sshReceivePack } from "./ssh-receive-pack.ts";
import { sshUploadArchive } from "./ssh-upload-archive.ts";
import { sshUploadPack } from "./ssh-upload-pack.ts";
import { sshUploadPackWithSidechannel } from "./ssh-upload-pack-with-sidechannel.ts";

/** The calls of gitaly.SSHService. */
export function sshService(deps: ServicesDeps): ServiceHandlers {
  return {
    SSHUploadPack: sshUploadPack(deps),
    SSHUploadPackWithSidechannel: sshUploadPackWithSidechannel(deps),
    SSHReceivePack: sshReceivePack(deps),
    SSHUploadArchive: sshUploadArchive(deps),
  };
}
