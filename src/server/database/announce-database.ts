import type { Clock } from "../../base/index.ts";
import type { Catalog } from "../../catalog/index.ts";
import type { DatabaseLocation, Membership } from "../../cluster/index.ts";
import { noDatabase } from "../../cluster/index.ts";

interface AnnounceDatabaseDeps {
  readonly clock: Clock;
  readonly catalog: Pick<Catalog, "databaseId">;
  readonly membership: Pick<Membership, "setDatabaseId">;
}

const intervalMs = 250;

/** Gossips the id of this node's database, also after it was replaced, until `signal` aborts. Never rejects. */
export async function announceDatabase(location: DatabaseLocation, deps: AnnounceDatabaseDeps, signal: AbortSignal): Promise<void> {
  while (!signal.aborted) {
    deps.membership.setDatabaseId(location.kind === "none" ? noDatabase : deps.catalog.databaseId);
    await deps.clock.sleep(intervalMs, signal).catch(() => {});
  }
}
