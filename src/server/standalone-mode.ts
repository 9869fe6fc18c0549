import { defaultPlacement } from "../base/index.ts";
import type { Config } from "../config/index.ts";
import { standaloneLfsStores } from "../lfs/index.ts";
import { AuditedRepositories, StandaloneRepositories } from "../repository/index.ts";
import { disposeAsync } from "./close-stack.ts";
import type { NodeMode, NodePresence } from "./node-mode.ts";
import type { NodeParts } from "./node-parts.ts";
import { openHooks } from "./open-hooks.ts";
import { openLfsService } from "./open-lfs.ts";

/** A node that serves directories on its own disks. It has no object store, cache, gossip or database. */
export function standaloneMode(config: Config, parts: NodeParts): NodeMode {
  let presence: NodePresence | undefined;
  return {
    get presence() {
      return presence;
    },
    start: async (signal) => {
      presence = await openStorages(config, parts, signal);
      return presence;
    },
  };
}

/** Errors: `bad_config`, the signal's reason. */
async function openStorages(config: Config, parts: NodeParts, signal: AbortSignal): Promise<NodePresence> {
  const { clock, random, logger, metrics, tracer, tasks, closing, git, status, audit } = parts;
  status.waitingFor = "the storages";
  const hooks = await openHooks(config, { git, clock, logger, tracer, scripts: parts.scripts });
  const { pushRestrictions } = config.git;
  const deps = { git, clock, random, logger, metrics, tasks, hooks, pushRestrictions };
  const repositories = closing.use("repositories", new StandaloneRepositories({ storages: config.storages }, deps), disposeAsync);
  await repositories.prepare(signal);
  const openLfsStore = standaloneLfsStores({ clock, random, locate: (name, toWrite) => repositories.locate(name, toWrite) });
  return {
    repositories: audit ? new AuditedRepositories(repositories, audit) : repositories,
    lfs: openLfsService(config, openLfsStore, parts),
    get storageError() {
      return repositories.storages.some(({ readable }) => readable) ? "" : "no storage can be read";
    },
    clusterId: "",
    gossipAddress: "",
    gossipPort: undefined,
    locations: { objectStorage: "", database: "" },
    alone: true,
    cacheBytes: 0,
    checks: [],
    membershipProblems: [],
    placementOf: () => defaultPlacement,
    bootstrap: () => undefined,
    runTasks: async () => {},
    whenWarm: async () => {},
    handOver: async () => {},
    confirmDrain: async () => [],
    announce: () => {},
    leave: async () => {},
    destroy: async () => {},
  };
}
