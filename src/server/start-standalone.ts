import { defaultPlacement } from "../base/index.ts";
import type { Config } from "../config/index.ts";
import { standaloneLfsStores } from "../lfs/index.ts";
import { AuditedRepositories, StandaloneRepositories } from "../repository/index.ts";
import { disposeAsync } from "./close-stack.ts";
import type { NodeParts } from "./node-parts.ts";
import type { NodePresence } from "./node-presence.ts";
import { openHooks } from "./open-hooks.ts";
import { openLfsService } from "./open-lfs.ts";

/**
 * Opens the storages of a standalone node. It has no object store, cache, gossip or database. Errors: `bad_config`, the signal's reason.
 */
export async function startStandalone(config: Config, node: NodeParts, signal: AbortSignal): Promise<NodePresence> {
  const { clock, random, logger, closing, git, status } = node;
  status.waitingFor = "the storages";
  const hooks = await openHooks(config, { git, clock, logger, tracer: node.tracer });
  const { pushRestrictions } = config.git;
  const repositories = new StandaloneRepositories({ storages: config.storages }, { git, clock, random, logger, hooks, pushRestrictions });
  closing.use("repositories", repositories, disposeAsync);
  await repositories.prepare(signal);
  status.storageError = () => (repositories.storages.some(({ readable }) => readable) ? "" : "no storage can be read");
  node.repositories.set(node.audit ? new AuditedRepositories(repositories, node.audit) : repositories);
  const openLfsStore = standaloneLfsStores({ clock, random, locate: (name, toWrite) => repositories.locate(name, toWrite) });
  node.lfsService.set(openLfsService(config, openLfsStore, node));
  return {
    clusterId: "",
    gossipAddress: "",
    gossipPort: undefined,
    locations: { objectStorage: "", database: "" },
    alone: true,
    cacheBytes: 0,
    checks: [],
    background: [],
    placementOf: () => defaultPlacement,
    bootstrap: () => undefined,
    whenWarm: async () => {},
    handOver: async () => {},
    membershipProblems: [],
    confirmDrain: async () => [],
    announce: () => {},
    leave: async () => {},
    destroy: async () => {},
  };
}
