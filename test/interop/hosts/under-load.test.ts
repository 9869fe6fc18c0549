import { setTimeout as delay } from "node:timers/promises";
import { describe, test } from "vitest";
import { readAll } from "../../support/base/read-all.ts";
import { until } from "../../support/base/until.ts";
import type { HostCluster } from "../../support/cluster/host-cluster.ts";
import type { Host, HostProcess } from "../../support/cluster/hosts.ts";
import { sized } from "../../support/project/soak.ts";
import { hostsSuite } from "./hosts-suite.ts";

const { skip, open } = hostsSuite("faults under load");
const inTime = { timeout: 30_000, interval: 250 };

/** Three nodes without passwords for HTTP, so that they redirect git instead of relaying its requests. A repository has one owner. */
async function startCluster(): Promise<HostCluster> {
  const cluster = await open();
  try {
    await cluster.configure('s/^token_keys.*/auth = "none"/; s/^replicas = 2/replicas = 1/');
    await cluster.serveAll(() => ({ args: "--insecure" }));
    await until("one ring", async () => (await cluster.ringSize()) === 3);
    return cluster;
  } catch (error) {
    await cluster[Symbol.asyncDispose]();
    throw error;
  }
}

/** Lists the refs of each repository through `host` four times a second, and follows redirects as git does. */
function startReads({ address }: Host, paths: readonly string[]) {
  const reads: { readonly startedMs: number; readonly error: unknown }[] = [];
  const running = new Set<Promise<void>>();
  const read = async (path: string) => {
    const startedMs = performance.now();
    const list = async () => {
      const response = await fetch(`http://${address}:8076/${path}/info/refs?service=git-upload-pack`, {
        signal: AbortSignal.timeout(8000),
      });
      const body = await response.text();
      return response.ok ? undefined : body;
    };
    reads.push({ startedMs, error: await list().catch(String) });
  };
  const timer = setInterval(() => {
    for (const path of paths) running.add(read(path));
  }, 250);
  const stop = async () => {
    clearInterval(timer);
    await Promise.all(running);
    return reads;
  };
  return { stop, [Symbol.asyncDispose]: async () => void (await stop()) };
}

/** Pushes new branches to a repository, and prints the name of each that was acknowledged. */
function startPushes(host: Host, path: string): HostProcess {
  return host.start(`git init -q pushes; cd pushes
    for i in $(seq 500); do
      test ! -e ../stop || exit 0
      git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m $i
      if timeout 8 git push -q http://${host.address}:8076/${path} HEAD:refs/heads/b$i 2>/dev/null; then echo b$i; fi
      sleep 0.3
    done`);
}

const cutFromStore = (cluster: HostCluster, host: Host, verdict: string) =>
  host.setFirewall({ output: [`tcp dport ${cluster.store.port} ${verdict}`] });

describe.skipIf(skip).concurrent("a cluster under load", () => {
  // It runs alone, because it has the tightest deadline.
  test.sequential("a node that is cut off from the store stops getting requests, loses no push, and returns warm", async ({
    expect,
    annotate,
  }) => {
    await using cluster = await startCluster();
    const [first, second, third] = [cluster.host(1), cluster.host(2), cluster.host(3)];
    const owned = await cluster.repositoryPerOwner();
    const path = owned.get(cluster.nameOf(third)) ?? "";
    await using reads = startReads(first, [...owned.values()]);
    const pushes = startPushes(second, path);
    const pushed = () => pushes.output.match(/^b\d+$/gm) ?? [];
    await expect.poll(() => pushed().length, inTime).toBeGreaterThan(2);

    await cutFromStore(cluster, third, "drop");
    const cutMs = performance.now();
    await expect.poll(() => cluster.ringSize(), inTime).toBe(2);
    const withdrawnMs = performance.now();
    const pushedBefore = pushed().length;
    await expect.poll(() => pushed().length, inTime).toBeGreaterThan(pushedBefore + 3);
    await second.must("touch stop");
    await pushes.ended;
    const all = await reads.stop();
    const failed = all.filter(({ error }) => error !== undefined);
    const lastFailureMs = Math.max(...failed.map(({ startedMs }) => startedMs - cutMs));
    await annotate(`the last read that failed began ${Math.round(lastFailureMs)} ms after the cut`);
    expect(failed.length).toBeGreaterThan(0);
    const later = all.filter(({ startedMs }) => startedMs > withdrawnMs);
    expect(later.length).toBeGreaterThan(0);
    expect(later.filter(({ error }) => error !== undefined)).toEqual([]);

    await third.setFirewall();
    await expect.poll(() => cluster.ringSize(), { timeout: 60_000 }).toBe(3);
    expect(cluster.nodes.get(third)?.output).toMatch(/withdraws from the ring[\s\S]*"repositories":1,"failed":0[\s\S]*returns to the ring/);
    // It has the packs of the pushes that it missed.
    await using returned = cluster.client(third);
    const warmed = await readAll(returned.cluster.warmRepositories({ repositories: [{ storageName: "default", relativePath: path }] }));
    expect(warmed).toMatchObject([{ fetchedBytes: "0", problem: "" }]);
    expect([await cluster.readiness(third), await cluster.failures(third)]).toEqual([200, ""]);
    const branches = await first.must(`git ls-remote --heads http://${third.address}:8076/${path}`);
    expect(branches.match(/b\d+$/gm)).toEqual(expect.arrayContaining(pushed()));
  });

  test("a fault that comes and goes every 5 seconds changes the ring at most twice a minute", async ({ expect }) => {
    await using cluster = await startCluster();
    await using client = cluster.client(cluster.host(1));
    const rounds = sized({ ci: 3, soak: 6 });
    const sizes: number[] = [];
    const watching = (async () => {
      for await (const { sites } of client.cluster.watchRing({}, { signal: AbortSignal.timeout(rounds * 10_000) })) {
        if (sizes.at(-1) !== sites.length) sizes.push(sites.length);
      }
    })().catch(() => {});
    await using _reads = startReads(cluster.host(1), [...(await cluster.repositoryPerOwner()).values()]);
    for (let round = 0; round < rounds; round++) {
      await cutFromStore(cluster, cluster.host(3), "reject with tcp reset");
      await delay(5000);
      await cluster.host(3).setFirewall();
      await delay(5000);
    }
    await watching;
    expect(sizes.slice(0, 2)).toEqual([3, 2]);
    expect(sizes.length - 1).toBeLessThanOrEqual(2);
  });

  test("a drain without UDP fails no read, and the peers see the node leave", async ({ expect }) => {
    await using cluster = await startCluster();
    const [first, third] = [cluster.host(1), cluster.host(3)];
    await using reads = startReads(first, [...(await cluster.repositoryPerOwner()).values()]);
    await Promise.all(cluster.hosts.all.map((host) => host.setFirewall({ input: ["meta l4proto udp drop"] })));
    expect(await cluster.gitaly(third, "drain")).toMatchObject({ code: 0 });
    expect(await cluster.ringSize([first, cluster.host(2)])).toBe(2);
    expect(await cluster.nodes.get(third)?.ended).toBe(0);
    expect((await cluster.gitaly(first, "members")).output).toMatch(/^gitaly-3:8075 +left /m);
    expect((await reads.stop()).filter(({ error }) => error !== undefined)).toEqual([]);
  });

  test("peers route around a node that cannot find out that it is unreachable", async ({ expect }) => {
    await using cluster = await startCluster();
    const [first, second, third] = [cluster.host(1), cluster.host(2), cluster.host(3)];
    const path = (await cluster.repositoryPerOwner()).get(cluster.nameOf(third)) ?? "";
    const ownerFor = async (host: Host) => {
      await using client = cluster.client(host);
      return (await client.cluster.route({ repository: { storageName: "default", relativePath: path } })).owners[0]?.name;
    };
    const peers = `ip daddr != ${cluster.hosts.network.address}`;
    await third.setFirewall({ output: [`${peers} tcp dport {8075, 8076} drop`, `${peers} tcp sport {8075, 8076} drop`] });
    for (const host of [first, second]) await expect.poll(() => ownerFor(host), inTime).not.toBe(cluster.nameOf(third));
    const redirectAt = async ({ address }: Host) =>
      (await fetch(`http://${address}:8076/${path}/info/refs?service=git-upload-pack`, { redirect: "manual" })).headers.get("location") ??
      "";
    for (const host of [first, second]) await expect.poll(() => redirectAt(host), inTime).not.toContain(`${third.address}:`);
    expect(await ownerFor(first)).toBe(await ownerFor(second));
    expect(await cluster.ringSize()).toBe(3);
    await cluster.pushAndClone([path], first, second);
    await third.setFirewall();
    await expect.poll(() => ownerFor(first), inTime).toBe(cluster.nameOf(third));
  });
});
