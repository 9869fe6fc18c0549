import type { Clock, RepositoryName } from "../../base/index.ts";
import { grpcPeerOf, type PeerCredentials, peerClient } from "../../cluster/index.ts";
import { type NodeCheck, nodeStatus, type ServicesDeps } from "../../grpc/services/index.ts";
import type { ClusterNode, ClusterSnapshot, ClusterStatusSource, NodeReport, RepositoryOwners } from "../../http/ui/index.ts";
import type { StatusResponse } from "../../proto/gen/gitaly_gossip/v1/StatusResponse.ts";
import { ownerShares, type Ring, type Site } from "../../ring/index.ts";
import { explainOwners, fullNote, gainedOwners, type MemberInfo, ringWith, ringWithout } from "../../routing/index.ts";
import type { MonitorDeps } from "../../tasks/index.ts";
import { MemberLog } from "./member-log.ts";
import { MemberReports, type PollResult } from "./member-reports.ts";

/** The fraction of all repositories that each node of one ring owns. Computed once, because that is slow for a large ring. */
export class RingShares {
  readonly #ring: Ring;
  /** By the names of the nodes, from 0 to 1. */
  readonly shares: ReadonlyMap<string, number>;
  readonly #nextShares = new Map<string, number>();

  constructor(ring: Ring) {
    this.#ring = ring;
    this.shares = ownerShares(ring);
  }

  /** Whether the shares are also those of `ring`. Each change of a member makes a new ring, and most have the same sites as before. */
  isFor({ fingerprint, sites }: Ring): boolean {
    const { fingerprint: own, sites: known } = this.#ring;
    return fingerprint === own && sites.every(({ zone }, i) => zone === known[i]?.zone);
  }

  /**
   * The fraction that an additional node will own once it has joined the ring. Nodes with the same weight and zone get the same fraction.
   */
  nextShare(site: Site): number {
    const kind = `${site.weight} ${site.zone ?? ""}`;
    const share = this.#nextShares.get(kind) ?? ownerShares(ringWith(this.#ring, site)).get(site.name) ?? 0;
    this.#nextShares.set(kind, share);
    return share;
  }
}

export interface ClusterOverviewDeps extends MonitorDeps {
  readonly services: ServicesDeps;
  readonly clock: Clock;
}

/** Concurrent page requests share a snapshot that is at most this old. */
const snapshotMaxAgeMs = 500;
const maxListedOwners = 50;
/** A comparison of settings waits for slow members, and makes each one read its hooks. */
const settingsPoll = { timeoutMs: 5000, pauseMs: 10_000 };

/** What this node knows about the cluster, for display. */
export class ClusterOverview implements ClusterStatusSource, AsyncDisposable {
  readonly #deps: ClusterOverviewDeps;
  readonly #log: MemberLog;
  readonly #reports: MemberReports<NodeReport>;
  readonly #settings: MemberReports<readonly NodeCheck[]>;
  readonly #subscription: Disposable;
  #shares: RingShares | undefined;
  #newest: { readonly atMs: number; readonly snapshot: Promise<ClusterSnapshot> } | undefined;

  constructor(credentials: PeerCredentials, deps: ClusterOverviewDeps) {
    const { services, clock } = deps;
    this.#deps = deps;
    this.#log = new MemberLog(clock);
    this.#subscription = services.onViewChange(() => this.#log.record(services.view().members));
    const fetchReport = async (member: MemberInfo, signal: AbortSignal) => {
      await using client = peerClient(grpcPeerOf(member), credentials);
      return reportOf(await client.cluster.status({}, { signal }));
    };
    this.#reports = new MemberReports({ fetchReport, clock, tasks: deps.tasks });
    const compare = (_self: MemberInfo, signal: AbortSignal) => services.settings.compare(signal);
    this.#settings = new MemberReports({ fetchReport: compare, clock, tasks: deps.tasks, poll: settingsPoll });
  }

  read(): Promise<ClusterSnapshot> {
    const nowMs = this.#deps.clock.monotonic();
    if (!this.#newest || nowMs - this.#newest.atMs >= snapshotMaxAgeMs) this.#newest = { atMs: nowMs, snapshot: this.#read() };
    return this.#newest.snapshot;
  }

  ownersOf(name: RepositoryName): RepositoryOwners {
    const { services } = this.#deps;
    const { members, ring } = services.view();
    const placement = services.placementOf(name.relativePath);
    const { owners, replicas, usualReplicas } = explainOwners(ring, name, placement);
    const byName = new Map(members.map((member) => [member.name, member]));
    return {
      owners: owners.slice(0, maxListedOwners).map(({ name: owner, zone = "", weight, cost }) => {
        const [successor = ""] = gainedOwners(ring, ringWithout(ring, new Set([owner])), name, placement);
        const { httpUrl = "", status = "" } = byName.get(owner) ?? {};
        return { name: owner, httpUrl, status, zone, weight, cost, successor };
      }),
      replicas,
      usualReplicas,
      zone: placement.zone,
      pinned: placement.pinned,
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#subscription[Symbol.dispose]();
    await Promise.all([this.#reports[Symbol.asyncDispose](), this.#settings[Symbol.asyncDispose]()]);
  }

  async #read(): Promise<ClusterSnapshot> {
    const { services } = this.#deps;
    const own = await nodeStatus(services)();
    const { self, members, ring } = services.view();
    const others = members.filter(({ name }) => name !== self);
    const compared = this.#settings.read(members.filter(({ name }) => name === self)).get(self)?.report ?? [];
    // Only this node compares, so a passing check would count one node of many.
    const checks = [...(own.checks ?? []), ...compared.filter(({ ok, note }) => !ok || note)];
    const results = new Map(this.#reports.read(others)).set(self, { isResponding: true, report: reportOf({ ...own, checks }) });
    const shares = this.#sharesOf(ring);
    return {
      self,
      clusterId: own.clusterId ?? "",
      replicas: ring.replicas,
      nodes: services.standalone ? [standaloneNode(own)] : members.map((member) => clusterNode(member, results.get(member.name), shares)),
      database: services.database()?.status,
      events: this.#log.events,
    };
  }

  #sharesOf(ring: Ring): RingShares {
    if (!this.#shares?.isFor(ring)) this.#shares = new RingShares(ring);
    return this.#shares;
  }
}

/** Combines what is known about a member. */
function clusterNode(member: MemberInfo, result: PollResult<NodeReport> | undefined, shares: RingShares): ClusterNode {
  const { name, status, httpUrl, zone, version, weight, loadPercent } = member;
  return {
    name,
    status,
    httpUrl,
    zone,
    version,
    weight,
    loadPercent,
    note: fullNote(member),
    share: shares.shares.get(name) ?? 0,
    nextShare: status === "warming" && weight > 0 ? shares.nextShare({ name, weight, zone }) : undefined,
    isResponding: result?.isResponding,
    report: result?.report,
  };
}

function standaloneNode(own: StatusResponse): ClusterNode {
  const { node = "", state = "", version = "", storages = [] } = own;
  return {
    name: node,
    status: state,
    httpUrl: storages[0]?.httpUrl ?? "",
    version,
    zone: "",
    weight: 0,
    loadPercent: undefined,
    note: "",
    share: 0,
    nextShare: undefined,
    isResponding: true,
    report: reportOf(own),
  };
}

/** Converts a node's status response to a report. */
function reportOf(status: StatusResponse): NodeReport {
  const { ringFingerprint = "", uptimeSeconds, cacheBytes, disks = [], checks = [], drain } = status;
  return {
    ringFingerprint,
    uptimeSeconds: Number(uptimeSeconds),
    cacheBytes: Number(cacheBytes),
    // Nodes of older versions do not report disks.
    disks: disks.map(({ name = "", roomBytes, sizeBytes }) => ({ name, roomBytes: Number(roomBytes), sizeBytes: Number(sizeBytes) })),
    checks: checks.map(({ name = "", ok = false, message = "", note }) => ({ name, ok, message, ...(note && { note }) })),
    isFenced: status.state === "fenced",
    drain: drain ? { step: String(drain.step), runningCalls: drain.runningCalls ?? 0 } : undefined,
  };
}
