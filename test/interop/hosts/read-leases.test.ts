import { describe, test } from "vitest";
import { nodeClient } from "../../support/client/node-client.ts";
import type { HostCluster } from "../../support/cluster/host-cluster.ts";
import { LeasedRepository, leaseStatus } from "../../support/cluster/leased-repository.ts";
import { hostsSuite } from "./hosts-suite.ts";

const { skip, open } = hostsSuite("read leases between hosts");

/** Every node owns every repository, so each may hold any. */
const allOwn = { env: { GITALY_CLUSTER_REPLICAS: "3" } };

const clientOf = (cluster: HostCluster, n: number) => nodeClient(`${cluster.host(n).address}:8075`, { token: cluster.token });

async function heldBySecond(cluster: HostCluster) {
  const [writer, holder] = [clientOf(cluster, 1), clientOf(cluster, 2)];
  const repository = new LeasedRepository("held.git");
  await repository.create(writer);
  await repository.untilLeased(holder);
  return { writer, holder, repository, [Symbol.asyncDispose]: async () => void (await Promise.all([writer.close(), holder.close()])) };
}

describe.skipIf(skip).concurrent("a read at once after a write through another node is not stale", () => {
  test("while both run, and after the holder was stopped by SIGSTOP", async ({ expect }) => {
    await using cluster = await open(2);
    await cluster.configure();
    await cluster.serveAll(() => allOwn);
    await using scene = await heldBySecond(cluster);
    const { writer, holder, repository } = scene;
    for (let i = 0; i < 20; i++) {
      const [from, to] = i % 2 === 0 ? [writer, holder] : [holder, writer];
      await repository.write(from);
      expect([await repository.read(to), await repository.read(to)]).toEqual([repository.head, repository.head]);
    }
    await repository.untilLeased(holder);
    const { child } = cluster.nodes.get(cluster.host(2)) ?? {};
    child?.kill("SIGSTOP");
    await repository.write(writer);
    const reading = repository.read(holder);
    child?.kill("SIGCONT");
    expect(await reading).toBe(repository.head);
    expect((await leaseStatus(writer)).revocationsSent).toBeGreaterThan(0);
  });

  test("across a partition, and after the holder was killed and restarted", async ({ expect }) => {
    await using cluster = await open(2);
    await cluster.configure();
    await cluster.serveAll(() => allOwn);
    await using scene = await heldBySecond(cluster);
    const { writer, holder, repository } = scene;
    await cluster.host(2).setFirewall({ input: [`ip saddr ${cluster.host(1).address} drop`] });
    // The holder keeps its lease renewed, and would serve from memory.
    const before = repository.head;
    let isWritten = false;
    const writing = repository.write(writer).finally(() => {
      isWritten = true;
    });
    while (!isWritten) expect([before, "refs/heads/b2"]).toContain(await repository.read(holder));
    await writing;
    expect(await repository.read(holder)).toBe(repository.head);
    expect((await leaseStatus(writer)).revocationsSent).toBe(1);

    await cluster.host(2).setFirewall();
    await expect.poll(() => cluster.ringSize()).toBe(2);
    await repository.untilLeased(holder);
    const killed = cluster.nodes.get(cluster.host(2));
    killed?.child.kill("SIGKILL");
    await killed?.ended;
    await repository.write(writer);
    await cluster.serve(cluster.host(2), "--join-addr http://gitaly-1.internal", allOwn.env);
    await using restarted = clientOf(cluster, 2);
    expect(await repository.read(restarted)).toBe(repository.head);
  });

  test("between two clusters on one store", async ({ expect }) => {
    await using cluster = await open(2);
    await cluster.configure();
    await cluster.serve(cluster.host(1));
    await cluster.serve(cluster.host(2));
    await using scene = await heldBySecond(cluster);
    const { writer, holder, repository } = scene;
    expect((await cluster.status(cluster.host(1))).memberCount).toBe(1);
    await repository.write(writer);
    expect(await repository.read(holder)).toBe(repository.head);
    expect((await leaseStatus(writer)).revocationsSent).toBe(1);
  });
});
