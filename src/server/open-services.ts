import { hostname } from "node:os";
import { join } from "node:path";
import { openSink, type Sink } from "../backup/index.ts";
import { CodedError, defaultPlacement } from "../base/index.ts";
import type { Config } from "../config/index.ts";
import { defaultGitOptions } from "../git/index.ts";
import { type DrainProgress, nodeStarting, type ServicesDeps } from "../grpc/services/index.ts";
import type { LfsService } from "../lfs/index.ts";
import { createMetrics } from "../observability/index.ts";
import { acceptedTokens, HttpAccess, type HttpAccessDeps, postJson, RepositoryTokens } from "../policy/auth/index.ts";
import { CallLimits } from "../policy/limits/index.ts";
import { createGitSessions, createSmartHttp } from "../repository/index.ts";
import { checkAuthentication } from "./check-authentication.ts";
import { LocalChecks } from "./checks/local-checks.ts";
import { disposeAsync } from "./close-stack.ts";
import { DiskWatch, disksOf } from "./disk-watch.ts";
import { drainProgress, type ListenerFacts, nodeFacts } from "./node-facts.ts";
import type { NodeMode, NodePresence } from "./node-mode.ts";
import type { NodeParts } from "./node-parts.ts";
import { lfsObjectFinder } from "./open-lfs.ts";
import { openSettingsCheck } from "./settings/open-settings-check.ts";
import { storageClient } from "./storage-client.ts";

/** What the handlers of both listeners use. */
export interface NodeServices extends ServicesDeps {
  readonly lfs: () => LfsService;
  readonly limits: CallLimits;
  readonly httpAccess: HttpAccess;
  /** Their task needs the listeners. */
  readonly localChecks: LocalChecks;
}

/** Opens what requests need. They reach the repositories through `mode`, once it has started. Errors: `bad_config`. */
export async function openServices(
  config: Config,
  parts: NodeParts,
  mode: NodeMode,
  listeners: () => ListenerFacts,
): Promise<NodeServices> {
  const { clock, random, logger, metrics, tasks, memory, closing, dataDir, git, tls, audit, status, views } = parts;
  const started = (): NodePresence => mode.presence ?? refuseWhileStarting();
  const repositories = () => started().repositories;
  const lfs = () => started().lfs;
  const standalone = config.storages.length > 0;
  const storageNames = standalone ? config.storages.map((storage) => storage.name) : [config.cluster.storageName];

  const limits = new CallLimits(config.limits, { clock, metrics });
  const revocations = () => (standalone ? undefined : started().revocations) ?? refuseTokens();
  const tokens = new RepositoryTokens(config.httpAccess.tokenKeys, { clock, random, revocations });
  const httpAccess = await openHttpAccess(config, { clock, random, logger, metrics, tokens });
  const cacheBytes = () => mode.presence?.cacheBytes ?? 0;
  const disks = new DiskWatch(disksOf(config, dataDir), { clock, random, logger, metrics, tasks, cacheBytes });
  closing.use("disk watch", disks, disposeAsync);
  const localChecks = new LocalChecks(config, parts, () => listeners().tlsHosts);
  const { maxPackBytes = defaultGitOptions.maxPackBytes } = config.git;
  const progress = (): DrainProgress => {
    const own = drainProgress(status, listeners());
    return own.step === "done" && config.processes > 1 && !status.childrenDrained ? { ...own, step: "finish_calls" } : own;
  };

  return {
    clock,
    logger,
    memory,
    audit,
    limits,
    tokens,
    httpAccess,
    localChecks,
    requiresHttpAuth: () => httpAccess.requiresAuth,
    standalone,
    storageNames,
    gitalyVersion: config.gitlab?.gitalyVersion,

    repositories,
    lfs,
    openLfsObject: await lfsObjectFinder(config, lfs, clock),
    smartHttp: createSmartHttp(repositories, { limits }),
    sessions: createGitSessions(repositories, { clock, limits }),
    signer: git.signer,
    openStorage: (remote) => storageClient(remote, { tls: tls.forCalls, maxBytes: maxPackBytes }),
    openRemote: (remote, base, signal) => git.openRemote(remote, base, signal),
    filterHistory: (view, filter, signal) => git.filterHistory(view, filter, signal),
    backupSink: await openBackupSink(config.backup?.goCloudUrl, join(dataDir, "git"), parts),

    view: () => views.current,
    routingView: (protocol) => views.routing(protocol),
    onViewChange: (listener) => views.onChange(listener),
    placementOf: (path) => mode.presence?.placementOf(path) ?? defaultPlacement,
    probes: () => mode.probes,
    leases: () => mode.presence?.leases,
    warmOwners: (path, placement, signal) => (started().warmOwners ?? refuseWhileStarting())(path, placement, signal),
    warm: (paths, signal, options) => (started().warmer ?? refuseWhileStarting()).warm(paths, signal, options),
    bootstrap: (storeProbe, signal) => mode.presence?.bootstrap(storeProbe, signal),
    database: () => mode.presence?.database,

    node: nodeFacts(parts, {
      mode,
      standalone,
      storageNames,
      disks,
      localChecks,
      listeners,
      publicUrl: config.httpAccess.publicUrl,
      authentication: checkAuthentication(config),
    }),
    settings: await openSettingsCheck(config, parts, mode, httpAccess),
    drain: () => {
      status.drainRequested.resolve();
      return progress;
    },
  };
}

function refuseWhileStarting(): never {
  throw nodeStarting();
}

function refuseTokens(): never {
  throw new CodedError("failed_precondition", "repository tokens are not available in standalone mode");
}

/** Opens the access control of the HTTP listener. Errors: `bad_config` if the password file cannot be read. */
export function openHttpAccess(config: Config, deps: Omit<HttpAccessDeps, "post">): Promise<HttpAccess> {
  const { http, https, advertiseHost, advertiseHttp, httpAccess, auth } = config;
  const { clock, random, logger, metrics, tokens } = deps;
  const urlHosts = [advertiseHttp, httpAccess.publicUrl].map((url) => url && new URL(url).hostname);
  const advertised = [https?.host, advertiseHost, ...urlHosts].filter((name) => name !== undefined);
  const names = [hostname(), http.host, ...advertised, ...httpAccess.names];
  // While the token is being introduced, an owner may not have it yet.
  const [sentTokens, unsentRelayKeys] = auth.transitioning ? [[], acceptedTokens(auth)] : [acceptedTokens(auth), []];
  const relayKeys = [...sentTokens, ...httpAccess.tokenKeys];
  // A program can give HTTP a secret of its own, which the tokens of gRPC do not replace.
  const secondSecret = httpAccess.auth?.method === "token" && httpAccess.auth.secret === auth.token ? auth.secondToken : undefined;
  const options = { names, auth: httpAccess.auth, secondSecret, relayKeys, unsentRelayKeys };
  return HttpAccess.open(options, { clock, random, logger, metrics, tokens, post: postJson });
}

/** Opens the sink of server-side backups, or returns why the URL is unusable: the node serves without one. */
async function openBackupSink(url: string | undefined, tempDir: string, parts: NodeParts): Promise<Sink | CodedError | undefined> {
  if (url === undefined) return undefined;
  const { clock, random, logger, closing } = parts;
  try {
    // The node's store metrics and their alerts are about the repositories' store alone.
    return closing.use("backup sink", await openSink(url, tempDir, { clock, random, logger, metrics: createMetrics() }), disposeAsync);
  } catch (error) {
    if (!CodedError.is(error, "bad_config")) throw error;
    logger.warn("server-side backups are off, because backup.go_cloud_url is unusable", { error });
    return error;
  }
}
