import { abortable, packageVersion, startDeadline } from "../base/index.ts";
import type { NodeStatus } from "../cluster/index.ts";
import type { DrainProgress, NodeCheck, NodeFacts } from "../grpc/services/index.ts";
import { storageUrl } from "../http/server/index.ts";
import type { LocalChecks } from "./checks/local-checks.ts";
import { watchedCheckTimeoutMs } from "./checks/watched-check.ts";
import type { DiskWatch } from "./disk-watch.ts";
import type { NodeMode } from "./node-mode.ts";
import type { NodeParts } from "./node-parts.ts";

/** What a node reports about its listeners. */
export interface ListenerFacts {
  /** The base URL for git; "" until the node listens for HTTP. */
  readonly httpUrl: string;
  /** The advertised hosts of the listeners over TLS. */
  readonly tlsHosts: readonly string[];
  /** gRPC calls and HTTP requests in flight. */
  readonly runningCalls: number;
}

interface NodeFactsDeps {
  readonly mode: NodeMode;
  readonly standalone: boolean;
  readonly storageNames: readonly string[];
  readonly disks: DiskWatch;
  readonly authentication: readonly NodeCheck[];
  readonly localChecks: LocalChecks;
  /** `http.public_url`. */
  readonly publicUrl: string | undefined;
  readonly listeners: () => ListenerFacts;
}

/** The tasks of other components whose results are checks, and that are cheap to run early. */
const watchesLocalState = /^(?:cgroups|cache_check|storage_check|tls_reload)$|^disk_check:/;

/** What the services report about the node itself. */
export function nodeFacts({ name, git, clock, status, tasks }: NodeParts, deps: NodeFactsDeps): NodeFacts {
  const { mode, standalone, storageNames, disks, localChecks, listeners } = deps;
  const isFenced = () => !standalone && Boolean(mode.presence?.storageError);
  return {
    name,
    version: packageVersion,
    gitVersion: git.version,
    startedAtMs: clock.monotonic(),
    clusterId: () => mode.presence?.clusterId ?? "",
    locations: () => mode.presence?.locations ?? { objectStorage: "", database: "" },
    storages: () => {
      const httpUrl = deps.publicUrl ?? listeners().httpUrl;
      return storageNames.map((storage, index) => ({ name: storage, httpUrl: index === 0 ? httpUrl : storageUrl(httpUrl, storage) }));
    },
    storageStatuses: () => mode.presence?.repositories.storages ?? [],
    cacheBytes: () => mode.presence?.cacheBytes ?? 0,
    disks: () => disks.disks,
    drainProgress: () => (status.state === "draining" ? drainProgress(status, listeners()) : undefined),
    state: () => ({
      state: status.state === "ready" && isFenced() ? "fenced" : status.state,
      checks: [
        ...(status.state === "warming" ? [{ name: "start", ok: false, message: status.waitingFor }] : []),
        ...(standalone ? [] : [{ name: "cache", ok: status.cacheError === "", message: status.cacheError }]),
        ...failed("catalog", status.catalogError),
        ...failed("ring", status.withdrawal && `withdrawn: ${status.withdrawal}`),
        ...(mode.presence?.checks ?? []),
        ...failed("storages", mode.presence?.storageError ?? ""),
      ],
    }),
    diagnostics: () => [
      ...deps.authentication,
      ...(mode.presence?.diagnostics ?? []),
      ...(mode.presence?.repositories.checks ?? []),
      ...localChecks.checks,
      ...disks.checks,
      ...(git.cgroups ? [{ name: "cgroups", ok: git.cgroups.problem === "", message: git.cgroups.problem }] : []),
      ...failed("background_tasks", tasks.problems.join(" | ")),
    ],
    refreshChecks: async (signal) => {
      // A check that hangs reports that by itself before this deadline.
      using deadline = startDeadline(clock, watchedCheckTimeoutMs + 1000, signal);
      const watches = tasks.periodic.filter((task) => watchesLocalState.test(task.name)).map((task) => task.runOnce());
      const all = Promise.allSettled([localChecks.refresh(), mode.presence?.refreshDiagnostics?.(deadline.signal), ...watches]);
      await abortable(all, deadline.signal).catch(() => signal.throwIfAborted());
    },
  };
}

/** Why the node is not ready, in a few words; "" when it is. */
export function notReadyReason(status: NodeStatus, { presence }: NodeMode): string {
  return status.notReadyReason || (presence?.storageError ?? "");
}

/** The drain is done once no call is running. */
export function drainProgress(
  { drainStep: step = "hand_over", unconfirmedPeers }: NodeStatus,
  { runningCalls }: ListenerFacts,
): DrainProgress {
  return { step: step === "finish_calls" && runningCalls === 0 ? "done" : step, runningCalls, unconfirmedPeers };
}

/** A check that is listed only while it fails. */
function failed(name: string, message: string): readonly NodeCheck[] {
  return message === "" ? [] : [{ name, ok: false, message }];
}
