import type { ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** ServerInfo: versions, and whether each storage is readable and writable. */
export function serverInfo(deps: Pick<ServicesDeps, "node" | "storageNames" | "view" | "gitalyVersion">) {
  return async (): Promise<ResponseOf<"ServerInfo">> => {
    const storages = deps.node.storageStatuses();
    const statuses = deps.storageNames.map((storageName) => {
      const storage = storages.find(({ name }) => name === storageName);
      return {
        storageName,
        readable: storage?.readable ?? false,
        writeable: storage?.writeable ?? false,
        fsType: storage?.fsType ?? "",
        filesystemId: storage?.filesystemId ?? "",
        replicationFactor: deps.view().ring.replicas,
      };
    });
    return { serverVersion: deps.gitalyVersion ?? deps.node.version, gitVersion: deps.node.gitVersion, storageStatuses: statuses };
  };
}
