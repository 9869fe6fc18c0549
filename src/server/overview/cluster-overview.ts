import type { Clock, RepositoryName } from "../../base/index.ts";
import { grpcPeerOf, type PeerCredentials, peerClient } from "../../cluster/index.ts";
import { nodeStatus, type ServicesDeps } from "../../grpc/services/index.ts";
import type { ClusterSnapshot, ClusterStatusSource, NodeReport, RepositoryOwners } from "../../http/ui/index.ts";
import type { Ring } from "../../ring/index.ts";
import { explainOwners, gainedOwners, type MemberInfo, ringWithout } from "../../routing/index.ts";
import type { MonitorDeps } from "../../tasks/index.ts";
import { clusterNode, standaloneNode } from "./cluster-node.ts";
import { MemberLog } from "./member-log.ts";
import { MemberReports } from "./member-reports.ts";
import { reportOf } from "./report-of.ts";
import { RingShares } from "./ring-shares.ts";

export interface ClusterOverviewDeps extends MonitorDeps {
  readonly services: ServicesDeps;
  readonly clock: Clock;
}

/** Concurrent page requests share a snapshot that is at most this old. */
const snapshotMaxAgeMs = 500;
const maxListedOwners = 50;

/** What this node knows about the cluster, for display. */
export class ClusterOverview implements ClusterStatusSource, AsyncDisposable {
  readonly #deps: ClusterOverviewDeps;
  readonly #log: MemberLog;
  readonly #reports: MemberReports<NodeReport>;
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
    await this.#reports[Symbol.asyncDispose]();
  }

  async #read(): Promise<ClusterSnapshot> {
    const { services } = this.#deps;
    const own = await nodeStatus(services)();
    const { self, members, ring } = services.view();
    const others = members.filter(({ name }) => name !== self);
    const results = new Map(this.#reports.read(others)).set(self, { isResponding: true, report: reportOf(own) });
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
