import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { getBlob } from "./get-blob.ts";
import { getBlobs } from "./get-blobs.ts";
import { getLfsPointers } from "./get-lfs-pointers.ts";
import { listAllBlobs } from "./list-all-blobs.ts";
import { listAllLfsPointers } from "./list-all-lfs-pointers.ts";
import { listBlobs } from "./list-blobs.ts";
import { listLfsPointers } from "./list-lfs-pointers.ts";

/** The calls of gitaly.BlobService. */
export function blobService(deps: ServicesDeps): ServiceHandlers {
  return {
    GetBlob: getBlob(deps),
    GetBlobs: getBlobs(deps),
    ListBlobs: listBlobs(deps),
    ListAllBlobs: listAllBlobs(deps),
    GetLFSPointers: getLfsPointers(deps),
    ListLFSPointers: listLfsPointers(deps),
    ListAllLFSPointers: listAllLfsPointers(deps),
  };
}
