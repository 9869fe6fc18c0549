import { describe, type ExpectStatic, test } from "vitest";
import type { HostCluster } from "../../support/cluster/host-cluster.ts";
import type { Host } from "../../support/cluster/hosts.ts";
import { sized } from "../../support/project/soak.ts";
import { hostsSuite } from "./hosts-suite.ts";

const { skip, open } = hostsSuite("faults between hosts");

/** Every fault must be named within this time. */
const inTime = { timeout: 20_000, interval: 250 };

type Scope = "one" | "all";

interface Fault {
  readonly name: string;
  /** CI cuts off each of gossip, gRPC, the store and the database once. The soak run has both scopes of every fault. */
  readonly inCi: readonly Scope[];
  /** Applies the fault to one host. */
  readonly inject?: (host: Host, cluster: HostCluster) => unknown;
  /** Whether it is there before the nodes start. */
  readonly atStart?: true;
  /** Flags of `gitaly serve` on a broken host. */
  readonly args?: (cluster: HostCluster) => string;
  /** What the status of the last host says if it alone is broken, and if all are. */
  readonly message: RegExp;
  readonly messageIfAll?: RegExp;
  /** The size of the first two hosts' ring if only the third is broken, and if all are; 0 if they have separate rings. */
  readonly ring: readonly [one: number, all: number];
  /** Whether nothing can be served if all are broken. */
  readonly isOutage?: true;
}

/** Drops traffic from the other hosts. This machine still reaches the node. */
const dropFromPeers =
  (match: string) =>
  (host: Host, { hosts }: HostCluster) =>
    host.setFirewall({ input: [`iif eth0 ip saddr != ${hosts.network.address} ${match} drop`] });

const faults: readonly Fault[] = [
  {
    name: "a wrong advertised address",
    inCi: [],
    atStart: true,
    args: ({ hosts }) => `--advertise-host ${hosts.idleAddress}`,
    message: /membership: gitaly-1:8075 cannot reach this node at \S+\.13:8075 \(gRPC, TCP\): connection refused; .*advertise_host/,
    ring: [2, 0],
  },
  {
    name: "a filtered gossip port",
    inCi: ["all"],
    atStart: true,
    inject: dropFromPeers("th dport 7946"),
    message: /membership: .*cannot reach this node at \S+:7946 \(gossip, TCP\): timed out; allow TCP port 7946/,
    ring: [2, 0],
  },
  {
    name: "a gRPC port that becomes filtered",
    inCi: ["one"],
    inject: dropFromPeers("tcp dport 8075"),
    message: /ring: withdrawn: .* cannot reach this node at \S+:8075 \(gRPC, TCP\): timed out; allow TCP port 8075/,
    messageIfAll: /^membership: cannot reach gitaly-\d:8075 at \S+:8075 \(gRPC, TCP\): timed out; allow TCP port 8075/,
    ring: [2, 3],
  },
  {
    name: "an HTTP port that becomes filtered",
    inCi: [],
    inject: dropFromPeers("tcp dport 8076"),
    message: /ring: withdrawn: .* cannot reach this node at \S+:8076 \(HTTP, TCP\): timed out; allow TCP port 8076/,
    messageIfAll: /^membership: .*:8076 \(HTTP, TCP\): timed out; allow TCP port 8076/,
    ring: [2, 3],
  },
  {
    name: "filtered UDP",
    inCi: [],
    atStart: true,
    inject: dropFromPeers("meta l4proto udp"),
    message: /^membership: .*:7946 \(gossip, UDP\): timed out; allow UDP port 7946/,
    ring: [3, 3],
  },
  {
    name: "no DNS",
    inCi: [],
    atStart: true,
    inject: (host) => host.setHostsFile([]),
    message: /^membership: cannot join http:\/\/gitaly-1.internal: the host name does not resolve/,
    ring: [2, 0],
  },
  {
    name: "a store that becomes silent",
    inCi: ["one"],
    inject: (host, { store }) => host.setFirewall({ output: [`tcp dport ${store.port} drop`] }),
    message: /object_storage: the object store does not respond[\s\S]*ring: withdrawn: .*although a peer reaches it/,
    messageIfAll: /^object_storage: the object store does not respond(\nbackground_tasks: .*)?$/,
    ring: [2, 3],
    isOutage: true,
  },
  {
    name: "a database that becomes silent",
    inCi: ["one"],
    inject: (host, { database }) => host.setFirewall({ output: [`tcp dport ${database.port} drop`] }),
    message: /^database: .*database\.url(\nbackground_tasks: .*)?$/,
    ring: [3, 3],
  },
];

/** git-lfs uploads, locks and downloads through the node on `through`. */
async function pushAndCloneLfs(cluster: HostCluster, through: Host, path: string): Promise<void> {
  const url = `http://admin:${cluster.token}@${through.address}:8076/${path}`;
  await cluster.host(1).must(`git lfs install; git init -q -b lfs lfs; cd lfs; git remote add origin ${url}
    git lfs track '*.bin'; echo large >a.bin; git add .
    git -c user.name=a -c user.email=a@example.com commit -q -m large
    timeout 60 git push -q origin lfs
    timeout 60 git lfs lock a.bin
    timeout 60 git lfs locks --path a.bin | grep admin
    timeout 60 git clone -q -b lfs ${url} ../lfs-clone
    cmp a.bin ../lfs-clone/a.bin`);
}

async function runCase(fault: Fault, scope: Scope, expect: ExpectStatic): Promise<void> {
  await using cluster = await open();
  const [first, second, third] = [cluster.host(1), cluster.host(2), cluster.host(3)];
  const broken = scope === "one" ? [third] : cluster.hosts.all;
  const inject = () => Promise.all(broken.map(async (host) => await fault.inject?.(host, cluster)));
  const message = scope === "all" ? (fault.messageIfAll ?? fault.message) : fault.message;
  const ring = fault.ring[scope === "one" ? 0 : 1];
  await cluster.configure();
  if (fault.atStart) await inject();
  await cluster.serveAll((host) => (broken.includes(host) && fault.args ? { args: fault.args(cluster) } : {}));
  if (!fault.atStart) await expect.poll(() => cluster.ringSize(), inTime).toBe(3);
  else expect(cluster.nodes.get(third)?.output).toContain("is ready, but its membership has problems\nWARNING: ");
  const before = fault.atStart ? undefined : await cluster.repositoryPerOwner();
  if (!fault.atStart) await inject();

  await expect.poll(() => cluster.failures(third), inTime).toMatch(message);
  await expect.poll(() => cluster.ringSize([first, second]), inTime).toBe(ring);
  const hasWithdrawn = !fault.atStart && ring === 2;
  const readiness = await Promise.all([first, third].map((host) => cluster.readiness(host)));
  expect(readiness, cluster.nodes.get(third)?.output).toEqual([200, hasWithdrawn ? 503 : 200]);
  if (scope === "all") await expect.poll(() => cluster.failures(second), inTime).toMatch(message);
  if (scope === "all" && fault.isOutage) {
    expect(await cluster.metrics(third)).toContain("\ngitaly_storage_answers 0\n");
    await Promise.all(broken.map((host) => host.setFirewall()));
    for (const host of broken) await expect.poll(() => cluster.failures(host), inTime).toBe("");
    for (const node of cluster.nodes.values()) expect(node.output).not.toContain("withdraws");
  }
  if (hasWithdrawn && fault.isOutage) await pushAndCloneLfs(cluster, third, [...(before?.values() ?? [])][0] ?? "");
  if (/membership/.test(await cluster.failures(third))) {
    expect(await cluster.metrics(third)).toMatch(/^gitaly_cluster_membership_problems [1-9]/m);
    await expect.poll(() => cluster.nodes.get(third)?.output).toContain('"membership problem"');
    expect(await cluster.gitaly(third, "check")).toMatchObject({ code: 1, output: expect.stringContaining("FAIL  membership: ") });
  }
  // Where the HTTP port is filtered, a host reaches only its own node.
  const paths = (before ?? (await cluster.repositoryPerOwner())).values();
  await cluster.pushAndClone(paths, first, scope === "all" && fault.name.includes("HTTP") ? first : second);
}

describe.skipIf(skip).concurrent("a fault is named, and every repository is served", () => {
  for (const fault of faults) {
    for (const scope of sized({ ci: fault.inCi, soak: ["one", "all"] as const })) {
      test(`${fault.name}, on ${scope === "one" ? "one host" : "all hosts"}`, ({ expect }) => runCase(fault, scope, expect));
    }
  }
});
