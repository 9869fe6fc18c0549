import { neverAborted, type Random } from "../../../src/base/index.ts";
import { defineDbMetrics } from "../../../src/db/db-metrics.ts";
import { defaultExecutorOptions, Executor } from "../../../src/db/executor.ts";
import type { WritePlan } from "../../../src/db/executor-plans.ts";
import { NotConnectedError } from "../../../src/db/hosts/error-class.ts";
import type { Host } from "../../../src/db/hosts/host.ts";
import { HostList, type ReplicaState } from "../../../src/db/hosts/host-list.ts";
import type { HostMonitor } from "../../../src/db/hosts/host-monitor.ts";
import { defaultOverloadOptions, type OverloadOptions } from "../../../src/db/overload/overload-options.ts";
import { PrimaryGate } from "../../../src/db/overload/primary-gate.ts";
import { RetryBudget } from "../../../src/db/overload/retry-budget.ts";
import { Session } from "../../../src/db/session.ts";
import type { Sticking } from "../../../src/db/sticking/sticking.ts";
import { createMetrics } from "../../../src/observability/index.ts";
import { SimClock } from "../base/sim-clock.ts";

/** A server that only has a name and a role. */
export const fakeHost = (name: string, role: "primary" | "replica") =>
  ({ name, role, outstanding: 0, avoided: false, connections: { open: 0, idle: 0 } }) as unknown as Host;
/** The state of a usable replica. */
export const replicaState = (host: Host): ReplicaState => ({
  host,
  usable: true,
  reason: "",
  weight: 1,
  reached: undefined,
  lagBytes: 0,
  lagMs: 0,
});
/** The failure of an attempt that found no connection. */
export const refused = (host: Host) => new NotConnectedError(host.name, "connect_failed", undefined);
/** An error that the server reports. */
export const serverError = (code: string, severity = "ERROR") => Object.assign(new Error(code), { code, severity });
/** The session of a read through `asPool`. */
export const ofPool = () => Object.assign(new Session(), { seesOwnWrites: true, usesPool: true });
/** A write that is repeated only if it certainly did not run. */
export const certain: WritePlan = { kind: "write", idempotent: false, refusedWhole: true, undoneWhenLost: false, reading: false };

/** An executor on virtual time, over hosts that do nothing. The random number is always the greatest. */
export function scene({
  replicas = 0,
  stale = [] as string[],
  overload = undefined as Partial<OverloadOptions> | undefined,
  strained = false,
} = {}) {
  const clock = new SimClock();
  const random: Random = { int: (below) => below - 1, float: () => 0.999, bytes: (count) => new Uint8Array(count) } as Random;
  const hosts = new HostList();
  const primary = fakeHost("p", "primary");
  const standbys = Array.from({ length: replicas }, (_, i) => fakeHost(`r${i}`, "replica"));
  const publish = (host: Host | undefined, out: readonly Host[] = []) =>
    hosts.publish({
      primary: host && { host, position: undefined },
      withoutPrimary: host ? "" : "no_primary",
      replicas: standbys.map((one) => ({ ...replicaState(one), usable: !out.includes(one) })),
    });
  publish(primary);
  const reported: string[] = [];
  const moves: Session[] = [];
  const registry = createMetrics();
  const metrics = defineDbMetrics(registry, hosts);
  const limits = { ...defaultOverloadOptions, ...overload, poolSize: 10, queueTimeoutMs: 2000, maxQueuedPerServer: 1000 };
  const gate = new PrimaryGate(limits, { clock, random, metrics: registry, shed: metrics.shed, strained: () => strained });
  const executor = new Executor(defaultExecutorOptions, {
    hosts,
    clock,
    random,
    gate: overload && gate,
    retries: new RetryBudget(limits, { clock }),
    metrics,
    monitor: { reportFailure: (host: Host) => void reported.push(host.name) } as unknown as HostMonitor,
    sticking: {
      serves: (_session: Session, { host }: ReplicaState) => !stale.includes(host.name),
      replicasFor: async () => new Set(),
      moveOn: async (session: Session) => {
        moves.push(session);
        session.pinned = undefined;
      },
    } as unknown as Sticking,
  });
  const asked: string[] = [];
  /** Fails with each of the given errors in turn, then succeeds. */
  const script = (...failures: (((host: Host) => unknown) | undefined)[]) => {
    let i = 0;
    return async (host: Host) => {
      asked.push(host.name);
      const failure = failures[i++];
      if (failure) throw failure(host);
      return host.name;
    };
  };
  const read = (
    attempt: (host: Host) => Promise<string>,
    session = new Session(),
    more: { followsWrites?: boolean; maxStalenessMs?: number; onMisroute?: () => void } = {},
  ) =>
    executor.read(
      { session, followsWrites: true, repeatable: true, maxStalenessMs: undefined, onMisroute: () => {}, ...more },
      attempt,
      neverAborted,
    );
  const write = (attempt: (host: Host) => Promise<string>, plan: Partial<WritePlan> = {}) =>
    executor.write({ ...certain, ...plan }, attempt, neverAborted);
  return { clock, hosts, primary, standbys, publish, reported, moves, asked, script, read, write, executor, registry };
}
