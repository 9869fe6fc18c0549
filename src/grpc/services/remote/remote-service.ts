import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { findRemoteRepository } from "./find-remote-repository.ts";
import { findRemoteRootRef } from "./find-remote-root-ref.ts";
import { updateRemoteMirror } from "./update-remote-mirror.ts";

/** The calls of gitaly.RemoteService. */
export function remoteService(deps: ServicesDeps): ServiceHandlers {
  return {
    UpdateRemoteMirror: updateRemoteMirror(deps),
    FindRemoteRepository: findRemoteRepository(deps),
    FindRemoteRootRef: findRemoteRootRef(deps),
  };
}
