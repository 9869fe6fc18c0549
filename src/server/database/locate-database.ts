import { join } from "node:path";
import type { DatabaseLocation, PeerResponse } from "../../cluster/index.ts";
import { type ClusterLocation, databaseOf } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";

/** The configured database, the one that the members use, or an embedded one of this node's own. */
export function locateDatabase(
  config: Config,
  dataDir: string,
  location: ClusterLocation,
  response: PeerResponse | undefined,
): DatabaseLocation {
  const { url, replicas, discovery: given } = config.database;
  const discovery = given && { discovery: { ...given, snapshotFile: join(dataDir, "database-hosts.json") } };
  if (url !== undefined) return { kind: "urls", primary: url, replicas, ...discovery };
  if (location.database) return location.database;
  const reported = response && databaseOf(response);
  return reported && reported.kind !== "none" ? reported : { kind: "embedded", directory: dataDir };
}
