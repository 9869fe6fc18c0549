import { rmSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import { getHeapStatistics } from "node:v8";
import {
  type Clock,
  CodedError,
  MemoryBudget,
  ProcessKeepAlive,
  type Random,
  splitHostPort,
  systemClock,
  systemRandom,
} from "../base/index.ts";
import { joinTargets, MemberViews, NodeStatus, readPersistedPorts, reservedPorts } from "../cluster/index.ts";
import { type Config, defaultDataDir } from "../config/index.ts";
import { createGit } from "../git/index.ts";
import { bindUdpTcp } from "../gossip/index.ts";
import { ScriptFinder } from "../hooks/index.ts";
import { NodeTls } from "../network/index.ts";
import { openObjectStore } from "../objectstore/index.ts";
import { createLogger, createMetrics, type Logger, type Metrics, type MetricsRegistry, openTracer } from "../observability/index.ts";
import { FileAuditLog } from "../policy/audit/index.ts";
import { acceptedTokens, secretForms } from "../policy/auth/index.ts";
import { TaskMonitor } from "../tasks/index.ts";
import { checkStorages } from "./check-storages.ts";
import { CloseStack, dispose, disposeAsync } from "./close-stack.ts";
import { ClusteredMode } from "./clustered/clustered-mode.ts";
import { chooseDataDir, dataDirInStorage } from "./data-dir/choose-data-dir.ts";
import type { DataDirLock } from "./data-dir/data-dir-lock.ts";
import { chooseNodeName, persistNodeName } from "./data-dir/node-name.ts";
import type { GitalyServer } from "./gitaly-server.ts";
import { findGrpcPort, Listeners, wantedAddress } from "./listeners/listeners.ts";
import { notReadyReason } from "./node-facts.ts";
import type { NodeParts } from "./node-parts.ts";
import { openServices } from "./open-services.ts";
import { forkNode } from "./processes/node-process.ts";
import { childProcessConfig, firstProcessConfig } from "./processes/process-config.ts";
import { ProcessGroup } from "./processes/process-group.ts";
import { RunningNode } from "./running-node.ts";
import { standaloneMode } from "./standalone-mode.ts";

/** Dependencies that tests and embedding programs may replace. */
export interface ServerOverrides {
  readonly clock?: Clock;
  readonly random?: Random;
  readonly logger?: Logger;
  readonly metrics?: MetricsRegistry;
}

/** What this project's tests may replace besides: the object store and the network of gossip. */
export type NodeOverrides = ServerOverrides & Partial<Pick<NodeParts, "openStore" | "bindGossip">>;

/** Maximum start attempts if another process takes a port in between. */
const maxAttempts = 20;

/** How long a node may take to leave its cluster and to close, after its last call. */
const closeTimeoutMs = 10_000;

/**
 * Starts a node, and with `processes` above 1 additional ones in child processes. Resolves once the first node's listeners accept.
 * Errors: those of {@link startNode}; a child process that exits is logged and restarted.
 */
export async function createServer(config: Config, overrides: NodeOverrides = {}): Promise<GitalyServer> {
  const { processes, readyFile } = config;
  if (processes === 1) {
    const node = await startNode(config, overrides);
    return drainOnRequest(node, node.status);
  }
  const { clock = systemClock, random = systemRandom, logger = openLog(config) } = overrides;
  const node = await startNode(firstProcessConfig(config), { ...overrides, logger });
  const { status, info } = node;
  const first = { dataDir: info.dataDir, port: splitHostPort(info.grpc)?.port ?? 0 };
  const start = (number: number) => forkNode(childProcessConfig(config, number, first), clock);
  const drainTimeoutMs = config.drainLingerMs + config.gracefulRestartTimeoutMs + closeTimeoutMs;
  const deps = { clock, random, logger: logger.child({ node: info.node }), start, status };
  return drainOnRequest(new ProcessGroup(node, { processes, readyFile, drainTimeoutMs }, deps), status);
}

/** A client that drains a node drains the processes that it has started too. */
function drainOnRequest(server: GitalyServer, status: NodeStatus): GitalyServer {
  status.drainRequested.promise.then(() => server.drain()).catch(() => server.destroy());
  return server;
}

/**
 * Starts one node: locks its data directory and opens its listeners, then finds its cluster or opens its storages in the background.
 *
 * Resolves once the listeners accept. Errors: `data_dir_in_use`, `failed_precondition` if a port is taken, `bad_config` for an invalid
 * name or a missing git.
 */
async function startNode(config: Config, overrides: NodeOverrides): Promise<RunningNode> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await startOnce(config, overrides);
    } catch (error) {
      // Another node starting concurrently has taken the port.
      if (attempt >= maxAttempts || !CodedError.is(error, "conflict")) throw error;
    }
  }
}

type Environment = Required<ServerOverrides> & NodeOverrides;

async function startOnce(config: Config, overrides: NodeOverrides): Promise<RunningNode> {
  const { clock = systemClock, random = systemRandom, logger = openLog(config), metrics = createMetrics() } = overrides;
  checkStorages(config.storages);
  const [storage] = config.storages;
  const given = config.dataDir ?? (storage && dataDirInStorage(storage.path));
  const hasStoreUrl = config.objectStorage.url !== undefined;
  const lock = chooseDataDir({ given, joinAddrs: config.joinAddrs, hasStoreUrl, defaultDir: defaultDataDir(process.env) }, random);
  const closing = new CloseStack(logger);
  // The timers of background work do not keep the process alive, and a shutdown waits for some of them after the listeners have closed.
  closing.use("keep-alive", new ProcessKeepAlive(), dispose).ref();
  closing.use("data directory", lock, dispose);
  try {
    // Otherwise scripts would mistake the file of an earlier start for this one's.
    if (config.readyFile !== undefined) rmSync(config.readyFile, { force: true });
    return await assemble(config, { ...overrides, clock, random, logger, metrics }, lock, closing);
  } catch (error) {
    await closing.close();
    throw error;
  }
}

/** The phases of a node's start. The last one runs in the background; until it ends, requests for repositories get a retryable error. */
async function assemble(config: Config, environment: Environment, lock: DataDirLock, closing: CloseStack): Promise<RunningNode> {
  const identity = await chooseIdentity(config, lock.dir);
  const parts = await openParts(config, identity, environment, closing);
  const standalone = config.storages.length > 0;
  const mode = standalone ? standaloneMode(config, parts) : new ClusteredMode(config, parts);

  // The services report on the listeners, which take no request before `listen`.
  const services = await openServices(config, parts, mode, () => listeners);
  const listeners: Listeners = await Listeners.create(config, parts, mode, services);
  const advertisement = await listeners.listen(identity.grpcPort);
  // The name contains the port. If another node has the port by now, it also has the name.
  if (identity.isGenerated && advertisement.bound.grpc?.port !== identity.grpcPort)
    throw new CodedError("conflict", "another process took the port that names this node");
  persistNodeName(lock.dir, identity.name);
  lock.describe(identity.name, standalone ? "" : advertisement.current.grpcAddress);
  closing.run(services.localChecks.task);

  parts.metrics.gauge("gitaly_ready", "1 while the node is ready, as `/-/ready` says", [], (gauge) =>
    gauge.set(notReadyReason(parts.status, mode) === "" ? 1 : 0),
  );
  return new RunningNode(config, { parts, mode, listeners, advertisement });
}

interface Identity extends Pick<NodeParts, "dataDir" | "name" | "targets" | "persistedPorts" | "avoidPorts"> {
  /** Whether the name was derived from `grpcPort`. */
  readonly isGenerated: boolean;
  readonly grpcPort: number | undefined;
}

/** Decides on the node's name and gRPC port, from the configuration and from what an earlier start has left. */
async function chooseIdentity(config: Config, dataDir: string): Promise<Identity> {
  const persistedPorts = readPersistedPorts(dataDir);
  const targets = joinTargets(config, persistedPorts);
  const avoidPorts = reservedPorts(config, targets);
  const grpcPort = config.grpc && (await findGrpcPort(wantedAddress(config.grpc, persistedPorts?.grpc, avoidPorts), avoidPorts));
  const { name, isGenerated } = chooseNodeName({ given: config.nodeName, dataDir, hostname: hostname(), grpcPort });
  return { dataDir, name, isGenerated, grpcPort, targets, persistedPorts, avoidPorts };
}

/** Opens what both modes need: telemetry, git, certificates and the audit log. */
async function openParts(config: Config, identity: Identity, environment: Environment, closing: CloseStack): Promise<NodeParts> {
  const { dataDir, name, targets, persistedPorts, avoidPorts } = identity;
  const { clock, random, metrics } = environment;
  const logger = environment.logger.child({ node: name });
  const tracer = config.tracing && closing.use("traces", await openTracer(name, config.tracing, { clock, random, logger }), disposeAsync);
  const tasks = new TaskMonitor({ clock, metrics });
  const memory = openMemoryBudget(metrics);
  const gitOptions = { ...config.git, tempDir: join(dataDir, "git") };
  const git = closing.use("git", await createGit(gitOptions, { clock, random, logger, metrics, tracer, tasks, memory }), disposeAsync);
  if (git.cgroups) closing.run(git.cgroups.task);
  const tls = await NodeTls.open(config.tls, { clock, random, logger, metrics, tasks });
  if (tls.task) closing.run(tls.task);
  const audit = openAuditLog(config, name, { clock, logger, metrics });
  if (audit) closing.use("audit log", audit, dispose);
  return {
    clock,
    random,
    openStore: environment.openStore ?? openObjectStore,
    bindGossip: environment.bindGossip ?? ((address) => bindUdpTcp(address, { clock })),
    logger,
    metrics,
    tracer,
    tasks,
    memory,
    closing,
    dataDir,
    name,
    targets,
    persistedPorts,
    avoidPorts,
    tls,
    git,
    scripts: new ScriptFinder(config.hooks),
    status: new NodeStatus(),
    views: new MemberViews(name),
    audit,
  };
}

/** Undefined if auditing is disabled. Errors: `bad_config` if its file cannot be written. */
function openAuditLog(config: Config, node: string, deps: Pick<NodeParts, "clock" | "logger" | "metrics">): FileAuditLog | undefined {
  const { file, log } = config.audit;
  if (file === undefined && !log) return undefined;
  const secrets = acceptedTokens(config.auth).flatMap(secretForms);
  return new FileAuditLog({ file, log, node, secrets }, deps);
}

function openLog(config: Config): Logger {
  const { level, dir } = config.logging;
  try {
    return createLogger({ level, ...(dir === undefined ? {} : { destination: join(dir, "gitaly.log") }) });
  } catch (error) {
    throw new CodedError("bad_config", "the log directory cannot be written to", { key: "logging.dir", dir }, { cause: error });
  }
}

/** The budget of a process for buffered requests: half of its heap limit. Caches and responses need the rest. */
function openMemoryBudget(metrics: Metrics): MemoryBudget {
  const budget = new MemoryBudget(Math.floor(getHeapStatistics().heap_size_limit / 2));
  metrics.gauge("gitaly_request_memory_bytes", "Estimated memory that large buffered requests hold", [], (gauge) =>
    gauge.set(budget.usedBytes),
  );
  metrics.gauge("gitaly_request_memory_limit_bytes", "Memory budget for buffered requests", [], (gauge) => gauge.set(budget.capacityBytes));
  return budget;
}
