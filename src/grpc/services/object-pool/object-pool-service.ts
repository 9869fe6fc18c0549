import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { createObjectPool } from "./create-object-pool.ts";
import { deleteObjectPool } from "./delete-object-pool.ts";
import { disconnectGitAlternates } from "./disconnect-git-alternates.ts";
import { fetchIntoObjectPool } from "./fetch-into-object-pool.ts";
import { getObjectPool } from "./get-object-pool.ts";
import { linkRepositoryToObjectPool } from "./link-repository-to-object-pool.ts";

/** The calls of gitaly.ObjectPoolService. */
export function objectPoolService(deps: ServicesDeps): ServiceHandlers {
  return {
    CreateObjectPool: createObjectPool(deps),
    DeleteObjectPool: deleteObjectPool(deps),
    LinkRepositoryToObjectPool: linkRepositoryToObjectPool(deps),
    DisconnectGitAlternates: disconnectGitAlternates(deps),
    FetchIntoObjectPool: fetchIntoObjectPool(deps),
    GetObjectPool: getObjectPool(deps),
  };
}
