import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { diskStatistics } from "./disk-statistics.ts";
import { readinessCheck } from "./readiness-check.ts";
import { serverInfo } from "./server-info.ts";
import { serverSignature } from "./server-signature.ts";

/** The calls of gitaly.ServerService. */
export function serverService(deps: ServicesDeps): ServiceHandlers {
  return {
    ServerInfo: serverInfo(deps),
    DiskStatistics: diskStatistics(deps),
    ServerSignature: serverSignature(deps),
    ReadinessCheck: readinessCheck(deps),
  };
}
