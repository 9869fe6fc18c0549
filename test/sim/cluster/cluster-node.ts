import { defaultPlacement, type Random } from "../../../src/base/index.ts";
import {
  endLeasesOfGoneMembers,
  leasePeers,
  livenessOf,
  Membership,
  MemberViews,
  onOwnersChange,
  writableRecordFormat,
} from "../../../src/cluster/index.ts";
import type { SendRecall } from "../../../src/cluster/leases/lease-peers.ts";
import type { LocalMember } from "../../../src/gossip/index.ts";
import type { PushHooks } from "../../../src/hooks/index.ts";
import { Compactor, GarbageSweep } from "../../../src/maintenance/index.ts";
import { defaultManagedStoreOptions } from "../../../src/objectstore/index.ts";
import { ManagedStore } from "../../../src/objectstore/managed/managed-store.ts";
import { silentLogger as logger, noMetrics as metrics } from "../../../src/observability/index.ts";
import type { NodeMeta, NodeMeta__Output } from "../../../src/proto/gen/gitaly_gossip/v1/NodeMeta.ts";
import { messageCodec } from "../../../src/proto/index.ts";
import { type Decision, decide, ownersOf } from "../../../src/routing/index.ts";
import { formatOf, newestRecordFormat, ReadLeases, type RepositoryStorage, SweepMarks } from "../../../src/storage/index.ts";
import { provenStorage, withChangeMarks } from "../../support/storage/scratch-storage.ts";
import { Client } from "../storage/client.ts";
import { hourMs, type Scene } from "../storage/scene.ts";
import { SimStore } from "../storage/sim-store.ts";
import type { GossipProcess } from "./clock-timeline.ts";
import type { ClusterPlan } from "./cluster-plan.ts";
import type { IndexedObjects } from "./indexed-objects.ts";
import type { PushLog } from "./push-log.ts";
import { Pusher } from "./pusher.ts";
import type { HookReceiver } from "./sim-hooks.ts";
import { SimHousekeeping } from "./sim-housekeeping.ts";

export interface ClusterNodeDeps {
  readonly scene: Scene;
  readonly objects: IndexedObjects;
  readonly process: GossipProcess;
  readonly member: LocalMember;
  readonly random: Random;
  readonly log: PushLog;
  readonly receiver: HookReceiver;
  readonly sendRecall: SendRecall;
}

const storageName = "default";
const oldFormat = formatOf.leases - 1;
const metaCodec = messageCodec<NodeMeta, NodeMeta__Output>("gitaly_gossip.v1.NodeMeta");

/** The release before read leases knows nothing of holders. */
class NoRecalls extends ReadLeases {
  override async clearHolders(): Promise<void> {}
}

/** One process with the real membership, routing, storage, leases, maintenance, write path and hooks. Git and the cache are fakes. */
export class ClusterNode {
  readonly process: GossipProcess;
  readonly isOld: boolean;
  readonly views: MemberViews;
  readonly membership: Membership;
  readonly leases: ReadLeases;
  readonly storage: RepositoryStorage;
  readonly hooks: PushHooks;
  /** Runs operations on this node, and checks their results. */
  readonly client: Client;
  readonly pusher: Pusher;
  /** A real node finishes its calls before it leaves. Only histories with a deadline for notifications respect this. */
  acceptsWrites = true;

  constructor(plan: ClusterPlan, isOld: boolean, deps: ClusterNodeDeps) {
    const { scene, process, random, log, receiver, sendRecall } = deps;
    const { clock, name } = process;
    const parts = { clock, random, logger, metrics };
    this.process = process;
    this.isOld = isOld;
    const views = new MemberViews(name);
    this.views = views;
    const facts = { grpcAddress: `${process.node.host}:8075`, grpcTls: false, httpUrl: "", weight: 1, zone: "", version: "sim" };
    this.membership = new Membership(
      { ring: { replicas: plan.replicas, hashSeed: 0n }, facts: { ...facts, clusterId: "0".repeat(32) } },
      { ...parts, views, member: this.#recordingMeta(deps.member), onInherited: () => {} },
    );

    const openStore = () => {
      const driver = new SimStore(process, 1, deps.objects, { ...scene, candidates: deps.objects.candidates });
      return new ManagedStore(driver, defaultManagedStoreOptions, parts);
    };
    const store = openStore();
    const peers = leasePeers(storageName, { views, placementOf: () => undefined, sendRecall });
    const onNewLease = () => this.membership.setLease(this.leases.lease);
    const leaseOptions = { holdsLease: !isOld, maxGrants: plan.maxGrants };
    this.leases = new (isOld ? NoRecalls : ReadLeases)(leaseOptions, { ...parts, store: openStore(), peers, onNewLease });
    onNewLease();
    if (!isOld) endLeasesOfGoneMembers(views, (lease) => this.leases.endInBackground(lease));

    const timeless = plan.timeless ? { pendingMs: -hourMs, epochMs: -hourMs } : {};
    // A record has room for the names of only so many clients.
    const options = {
      writer: name,
      maxGroupSize: 8,
      keepMs: scene.keepMs,
      recordFormat: isOld ? oldFormat : newestRecordFormat,
      ...timeless,
    };
    const sharedRecordFormat = writableRecordFormat(this.membership, oldFormat);
    const tracked = isOld ? { store } : withChangeMarks({ ...parts, store });
    const storage = provenStorage(tracked.store, options, { ...parts, ...tracked, leases: this.leases, sharedRecordFormat });
    this.storage = storage;

    const cluster = { self: name, nodes: () => livenessOf(views.current), isMine: (path: string) => this.#rankOf(path) === 0 };
    this.hooks = receiver.hooksOf({ ...parts, storage, store, cluster });
    onOwnersChange(views, () => this.hooks.task.wake());
    void this.hooks.task.run(scene.signal);

    const housekeeping = new SimHousekeeping(scene, storage);
    void new Compactor({ maxRunning: 1 }, { ...parts, housekeeping, rankOf: (path) => this.#rankOf(path), isBusy: () => false });
    const isMine = (poolId: string) => views.current.ring.owners(poolId, 1)[0]?.name === name;
    const areMarksComplete = () => !isOld && this.membership.recordFormat >= formatOf.changeMarks;
    const sweeping = { ...parts, storage, marks: new SweepMarks({ ...parts, store }), isMine, areMarksComplete };
    if (plan.gcIntervalMs) {
      const garbage = new GarbageSweep({ intervalMs: plan.gcIntervalMs, fullPassIntervalMs: hourMs }, sweeping);
      for (const task of [garbage.task, garbage.memberWatch]) void task.run(scene.signal);
    }

    const publish = storage.publish.bind(storage);
    storage.publish = (request, signal) => {
      if (plan.oldShare > 0 || sharedRecordFormat() < formatOf.outbox) log.allowInference(request.path);
      return log.publish(request, (named) => publish(named, signal));
    };
    this.client = new Client(scene, { process, storage }, 0, !plan.disconnects);
    this.pusher = new Pusher(this.client, plan, { ...parts, log, pushHooks: this.hooks, onCommitted: (used) => housekeeping.used(used) });
    this.membership.setState("ready");
  }

  drain(): void {
    this.acceptsWrites = false;
    this.membership.setState("draining");
    void this.leases.release();
  }

  /** Where this node sends a call. */
  route(relativePath: string, intent: { readonly kind: "read" | "write"; readonly aware: boolean; readonly hops: number }): Decision {
    return decide(
      this.views.current,
      { storageName, relativePath },
      { ...intent, placement: defaultPlacement },
      { unawareClients: "serve" },
    );
  }

  #rankOf(relativePath: string): number | undefined {
    const rank = ownersOf(this.views.current.ring, { storageName, relativePath }).findIndex(({ name }) => name === this.process.name);
    return rank < 0 ? undefined : rank;
  }

  /** The gossip simulator compares each view with the metadata that it has recorded. An old node announces its own record format. */
  #recordingMeta(member: LocalMember): LocalMember {
    const setMeta = member.setMeta.bind(member);
    member.setMeta = (meta) => {
      this.process.node.meta = this.isOld ? metaCodec.encode({ ...metaCodec.decode(meta), recordFormat: oldFormat }) : meta;
      setMeta(this.process.node.meta);
    };
    return member;
  }
}
