import { join } from "node:path";
import type { Config } from "../../config/index.ts";
import type { PeerAnswer } from "../joining/ask-peers.ts";
import type { DatabasePlace } from "../joining/database-place.ts";
import { type ClusterPlace, databaseOf } from "../joining/locate-cluster.ts";

/** The configured database, the one that the members use, or an embedded one of this node's own. */
export function placeOfDatabase(config: Config, dataDir: string, place: ClusterPlace, answer: PeerAnswer | undefined): DatabasePlace {
  const { url, replicas, discovery: given } = config.database;
  const discovery = given && { discovery: { ...given, snapshotFile: join(dataDir, "database-hosts.json") } };
  if (url !== undefined) return { kind: "urls", primary: url, replicas, ...discovery };
  if (place.database) return place.database;
  const answered = answer && databaseOf(answer);
  return answered && answered.kind !== "none" ? answered : { kind: "embedded", directory: dataDir };
}
