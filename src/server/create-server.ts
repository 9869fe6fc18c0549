import { rmSync } from "node:fs";
import { hostname } from "node:os";
import { join } from "node:path";
import {
  type Clock,
  CodedError,
  defaultPlacement,
  LateInit,
  packageVersion,
  type Random,
  splitHostPort,
  systemClock,
  systemRandom,
} from "../base/index.ts";
import { joinTargets, MemberViews, NodeStatus, readPersistedHost, readPersistedPorts, reservedPorts } from "../cluster/index.ts";
import type { Config } from "../config/index.ts";
import type { LoadBalancer } from "../db/index.ts";
import { createGit, defaultGitOptions } from "../git/index.ts";
import type { DrainProgress, LeaseHolder, NodeFacts, PeerProbes, ServicesDeps } from "../grpc/services/index.ts";
import { storageUrl } from "../http/server/index.ts";
import type { LfsService } from "../lfs/index.ts";
import type { Warmer } from "../maintenance/index.ts";
import { NodeTls } from "../network/index.ts";
import { createLogger, createMetrics, type Logger, type MetricsRegistry, openTracer } from "../observability/index.ts";
import { FileAuditLog } from "../policy/audit/index.ts";
import { type HttpAccess, RepositoryTokens, secretForms, type TokenRevocations } from "../policy/auth/index.ts";
import { CallLimits } from "../policy/limits/index.ts";
import { createGitSessions, createSmartHttp, type Repositories } from "../repository/index.ts";
import { ReadSpread } from "../routing/index.ts";
import type { PublicObjects } from "../storage/index.ts";
import { checkStorages } from "./check-storages.ts";
import { CloseStack, disposeAsync } from "./close-stack.ts";
import { startClustered } from "./clustered/start-clustered.ts";
import { chooseDataDir, dataDirInStorage, defaultDataDir } from "./data-dir/choose-data-dir.ts";
import type { DataDirLock } from "./data-dir/data-dir-lock.ts";
import { chooseNodeName, persistNodeName } from "./data-dir/node-name.ts";
import { DiskWatch, disksOf } from "./disk-watch.ts";
import type { GitalyServer } from "./gitaly-server.ts";
import { findGrpcPort, openListeners, wantedAddress } from "./listeners/listeners.ts";
import { OwnHost } from "./listeners/own-host.ts";
import { openBackupSink } from "./open-backup-sink.ts";
import { lfsObjectFinder } from "./open-lfs.ts";
import { openMemoryBudget } from "./open-memory-budget.ts";
import { forkNode } from "./processes/node-process.ts";
import { childProcessConfig, firstProcessConfig } from "./processes/process-config.ts";
import { ProcessGroup } from "./processes/process-group.ts";
import { RunningNode } from "./running-node.ts";
import { startStandalone } from "./start-standalone.ts";
import { storageClient } from "./storage-client.ts";

/** Dependencies that tests and embedding programs may replace. */
export interface ServerOverrides {
  readonly clock?: Clock;
  readonly random?: Random;
  readonly logger?: Logger;
  readonly metrics?: MetricsRegistry;
}

/** Maximum start attempts if another process takes a port in between. */
const maxAttempts = 20;

/** How long a node may take to leave its cluster and to close, after its last call. */
const closeTimeoutMs = 10_000;

/**
 * Starts a node, and with `processes` above 1 additional ones in child processes. Resolves once the first node's listeners accept.
 * Errors: those of {@link startNode}; a child process that exits is logged and restarted.
 */
export async function createServer(config: Config, overrides: ServerOverrides = {}): Promise<GitalyServer> {
  const { processes, readyFile } = config;
  if (processes === 1) return startNode(config, overrides);
  const { clock = systemClock, random = systemRandom, logger = openLog(config) } = overrides;
  let group: ProcessGroup | undefined;
  const node = await startNode(firstProcessConfig(config), { ...overrides, logger }, () => group);
  const first = { dataDir: node.info.dataDir, port: splitHostPort(node.info.grpc)?.port ?? 0 };
  const start = (number: number) => forkNode(childProcessConfig(config, number, first), clock);
  const drainTimeoutMs = config.drainLingerMs + config.gracefulRestartTimeoutMs + closeTimeoutMs;
  const deps = { clock, random, logger: logger.child({ node: node.info.node }), start };
  group = new ProcessGroup(node, { processes, readyFile, drainTimeoutMs }, deps);
  return group;
}

/**
 * Starts one node: locks its data directory and opens its listeners, then finds its cluster or opens its storages in the background.
 *
 * Resolves once the listeners accept. Errors: `data_dir_in_use`, `failed_precondition` if a port is taken, `bad_config` for an invalid
 * name or a missing git.
 */
async function startNode(
  config: Config,
  overrides: ServerOverrides,
  group: () => ProcessGroup | undefined = () => undefined,
): Promise<GitalyServer> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await startOnce(config, overrides, group);
    } catch (error) {
      // Another node starting concurrently has taken the port.
      if (attempt >= maxAttempts || !CodedError.is(error, "conflict")) throw error;
    }
  }
}

async function startOnce(config: Config, overrides: ServerOverrides, group: Base["group"]): Promise<GitalyServer> {
  const clock = overrides.clock ?? systemClock;
  const random = overrides.random ?? systemRandom;
  const logger = overrides.logger ?? openLog(config);
  checkStorages(config.storages);
  const [storage] = config.storages;
  const given = config.dataDir ?? (storage && dataDirInStorage(storage.path));
  const lock = chooseDataDir({ given, joins: config.joinAddrs.length > 0, defaultDir: defaultDataDir(process.env) }, random);
  const closing = new CloseStack(logger);
  closing.use("data directory", lock, (held) => held[Symbol.dispose]());
  try {
    // Otherwise scripts would mistake the file of an earlier start for this one's.
    if (config.readyFile !== undefined) rmSync(config.readyFile, { force: true });
    return await assemble(config, { clock, random, logger, metrics: overrides.metrics ?? createMetrics(), closing, lock, group });
  } catch (error) {
    await closing.close();
    throw error;
  }
}

interface Base {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  readonly closing: CloseStack;
  readonly lock: DataDirLock;
  /** The processes that stop with this one. */
  readonly group: () => ProcessGroup | undefined;
}

/** Opens what a node has before it knows its repositories: name, git, listeners. The rest starts in the background. */
async function assemble(config: Config, base: Base): Promise<GitalyServer> {
  const { closing, lock, clock, random, metrics } = base;
  const persistedPorts = readPersistedPorts(lock.dir);
  const targets = joinTargets(config, persistedPorts);
  const avoidPorts = reservedPorts(config, targets);
  const grpcPort = config.grpc && (await findGrpcPort(wantedAddress(config.grpc, persistedPorts?.grpc, avoidPorts), avoidPorts));
  const { name, isGenerated } = chooseNodeName({ given: config.nodeName, dataDir: lock.dir, hostname: hostname(), grpcPort });
  const logger = base.logger.child({ node: name });
  const tracer = config.tracing && closing.use("traces", await openTracer(name, config.tracing, { clock, random, logger }), disposeAsync);
  const parts = { clock, random, metrics, logger, tracer, memory: openMemoryBudget(metrics) };
  const gitOptions = { ...config.git, tempDir: join(lock.dir, "git") };
  const git = closing.use("git", await createGit(gitOptions, parts), disposeAsync);

  const tls = closing.use("tls", await NodeTls.open(config.tls, parts), (held) => held[Symbol.dispose]());
  const status = new NodeStatus();
  const views = new MemberViews(name);
  const repositories = new LateInit<Repositories>();
  const limits = new CallLimits(config.limits, parts);
  const audit = openAuditLog(config, name, { ...parts, closing });
  const standalone = config.storages.length > 0;
  const late = lateParts(standalone);
  const storageNames = standalone ? config.storages.map((storage) => storage.name) : [config.cluster.storageName];
  // Circular dependency: the services query the node, and the node, which is created below, needs the services.
  let node: RunningNode | undefined;
  const disks = new DiskWatch(disksOf(config, lock.dir), { ...parts, cacheBytes: () => node?.presence?.cacheBytes ?? 0 });
  closing.use("disk watch", disks, disposeAsync);
  const services: ServicesDeps = {
    ...parts,
    tokens: new RepositoryTokens(config.httpAccess.tokenKeys, { clock, random, revocations: () => late.revocations.value }),
    audit,
    repositories,
    signer: git.signer,
    openStorage: (remote) =>
      storageClient(remote, { tls: tls.forCalls, maxBytes: config.git.maxPackBytes ?? defaultGitOptions.maxPackBytes }),
    openRemote: (remote, base, signal) => git.openRemote(remote, base, signal),
    filterHistory: (view, filter, signal) => git.filterHistory(view, filter, signal),
    backupSink: await openBackupSink(config.backup?.goCloudUrl, gitOptions.tempDir, { ...parts, closing }),
    gitalyVersion: config.gitlab?.gitalyVersion,
    lfs: late.lfsService,
    openLfsObject: await lfsObjectFinder(config, late.lfsService, clock),
    smartHttp: createSmartHttp(repositories, { limits }),
    requiresHttpAuth: () => late.httpAccess.value.requiresAuth,
    sessions: createGitSessions(repositories, { clock, limits }),
    standalone,
    storageNames,
    view: () => views.current,
    routingView: (protocol) => views.routing(protocol),
    probes: late.probes,
    leases: late.leases,
    onViewChange: (listener) => views.onChange(listener),
    placementOf: (path) => node?.presence?.placementOf(path) ?? defaultPlacement,
    warm: (paths, signal, limits) => late.warmer.value.warm(paths, signal, limits),
    bootstrap: (storeProbe, signal) => node?.presence?.bootstrap(storeProbe, signal),
    drain: () => beginDrain(node, base.group()),
    database: () => late.database.ifSet,
    node: nodeFacts(
      { name, gitVersion: git.version, startedAtMs: clock.monotonic() },
      { standalone, storageNames, status, disks, node: () => node },
    ),
  };
  const ownHost = new OwnHost(readPersistedHost(lock.dir));
  const listenersDeps = { ...parts, ...late, spread: new ReadSpread(parts), closing, services, limits, audit, tls, status, ownHost };
  const listeners = await openListeners(config, grpcPort, persistedPorts, avoidPorts, listenersDeps);
  // The name contains the port. If another node has the port by now, it also has the name.
  if (isGenerated && listeners.advertisement.bound.grpc?.port !== grpcPort)
    throw new CodedError("conflict", "another process took the port that names this node");
  persistNodeName(lock.dir, name);
  lock.describe(name, standalone ? "" : listeners.advertisement.current.grpcAddress);
  const found = { dataDir: lock.dir, name, targets, persistedPorts, avoidPorts };
  const nodeParts = { ...parts, ...late, ...found, closing, audit, tls, git, listeners, status, views, repositories };
  node = new RunningNode(config, standalone ? startStandalone : startClustered, nodeParts);
  metrics.gauge("gitaly_ready", "1 while the node is ready, as `/-/ready` says", [], (gauge) =>
    gauge.set(status.notReadyReason === "" ? 1 : 0),
  );
  return node;
}

/** Holders for the components that a node creates after it starts listening. */
function lateParts(standalone: boolean) {
  const noTokens = { code: "failed_precondition", message: "repository tokens are not available in standalone mode" } as const;
  return {
    revocations: new LateInit<TokenRevocations>(standalone ? noTokens : undefined),
    lfsService: new LateInit<LfsService>(),
    httpAccess: new LateInit<HttpAccess>(),
    publicObjects: new LateInit<PublicObjects>({ code: "not_found", message: "this node gives no objects to clients" }),
    warmer: new LateInit<Warmer>(),
    probes: new LateInit<PeerProbes>(),
    leases: new LateInit<LeaseHolder>(),
    database: new LateInit<LoadBalancer>({ code: "database_unavailable", message: "the catalog has no database" }),
  };
}

/** Drains a node, and the child processes if it is the first of several. Returns a function that reports the progress. */
function beginDrain(node: RunningNode | undefined, group: ProcessGroup | undefined): () => DrainProgress {
  if (!node) throw new CodedError("node_unavailable", "the node has not started yet");
  const whole = group ?? node;
  whole.drain().catch(() => whole.destroy());
  return () => {
    const progress = node.drainProgress;
    return progress.step === "done" && group?.othersDrained === false ? { ...progress, step: "finish_calls" } : progress;
  };
}

/** What the services report about the node itself. */
function nodeFacts(
  fixed: Pick<NodeFacts, "name" | "gitVersion" | "startedAtMs">,
  about: {
    readonly standalone: boolean;
    readonly storageNames: readonly string[];
    readonly status: NodeStatus;
    readonly disks: DiskWatch;
    readonly node: () => RunningNode | undefined;
  },
): NodeFacts {
  const { status } = about;
  const presence = () => about.node()?.presence;
  return {
    ...fixed,
    version: packageVersion,
    clusterId: () => presence()?.clusterId ?? "",
    locations: () => presence()?.locations ?? { objectStorage: "", database: "" },
    storages: () => {
      const baseUrl = about.node()?.httpUrl ?? "";
      return about.storageNames.map((name, index) => ({ name, httpUrl: index === 0 ? baseUrl : storageUrl(baseUrl, name) }));
    },
    cacheBytes: () => presence()?.cacheBytes ?? 0,
    disks: () => about.disks.disks,
    drainProgress: () => (status.state === "draining" ? about.node()?.drainProgress : undefined),
    state: () => ({
      state: status.state,
      checks: [
        ...(status.state === "warming" ? [{ name: "start", ok: false, message: status.waitingFor }] : []),
        ...(about.standalone ? [] : [{ name: "cache", ok: status.cacheError === "", message: status.cacheError }]),
        ...(status.catalogError === "" ? [] : [{ name: "catalog", ok: false, message: status.catalogError }]),
        ...(status.withdrawal === "" ? [] : [{ name: "ring", ok: false, message: `withdrawn: ${status.withdrawal}` }]),
        ...(presence()?.checks ?? []),
        ...(status.storageError() === "" ? [] : [{ name: "storages", ok: false, message: status.storageError() }]),
      ],
    }),
  };
}

/** Undefined if auditing is disabled. Errors: `bad_config` if its file cannot be written. */
function openAuditLog(config: Config, node: string, deps: Omit<Base, "lock" | "group">): FileAuditLog | undefined {
  const { file, log } = config.audit;
  if (file === undefined && !log) return undefined;
  const secrets = config.auth.token === undefined ? [] : secretForms(config.auth.token);
  return deps.closing.use("audit log", new FileAuditLog({ file, log, node, secrets }, deps), (audit) => audit[Symbol.dispose]());
}

function openLog(config: Config): Logger {
  const { level, dir } = config.logging;
  try {
    return createLogger({ level, ...(dir === undefined ? {} : { destination: join(dir, "gitaly.log") }) });
  } catch (error) {
    throw new CodedError("bad_config", "the log directory cannot be written to", { key: "logging.dir", dir }, { cause: error });
  }
}
