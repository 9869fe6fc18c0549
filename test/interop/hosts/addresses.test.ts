import { describe, type ExpectStatic, test } from "vitest";
import type { HostCluster } from "../../support/cluster/host-cluster.ts";
import { hostsSuite } from "./hosts-suite.ts";

const { skip, open } = hostsSuite("addresses of hosts");
const inTime = { timeout: 30_000, interval: 250 };
const join = "--join-addr http://gitaly-1.internal";

async function expectOneSoundRing(cluster: HostCluster, expect: ExpectStatic): Promise<void> {
  const { all } = cluster.hosts;
  await expect.poll(() => cluster.ringSize(), inTime).toBe(all.length);
  for (const host of all) await expect.poll(() => cluster.failures(host), inTime).toBe("");
}

async function gossipAddresses(cluster: HostCluster): Promise<string[]> {
  await using client = cluster.client(cluster.host(1));
  return (await client.cluster.listMembers({})).members.map(({ gossipAddress }) => gossipAddress);
}

describe.skipIf(skip).concurrent("nodes advertise addresses that their peers reach", () => {
  test("an advertised name that the hosts file maps to 127.0.1.1, as on Debian", async ({ expect }) => {
    await using cluster = await open();
    for (const host of cluster.hosts.all) {
      host.setHostsFile([`127.0.1.1 ${host.name}`, ...cluster.hosts.names.filter((line) => !line.endsWith(host.name))]);
    }
    await cluster.configure();
    await cluster.serveAll(({ name }) => ({ args: `--advertise-host ${name}` }));
    await expectOneSoundRing(cluster, expect);
    await cluster.pushAndClone((await cluster.repositoryPerOwner()).values(), cluster.host(2), cluster.host(3));
  });

  test("hosts whose first address is the same private one, also after a restart", async ({ expect }) => {
    await using cluster = await open();
    const { all } = cluster.hosts;
    // As the address of a NAT interface or a container bridge may be.
    for (const host of all)
      await host.must(`ip addr flush dev eth0; ip addr add 198.19.0.2/32 dev eth0; ip addr add ${host.address}/24 dev eth0`);
    await cluster.configure();
    expect((await cluster.gitaly(cluster.host(1), "check")).output).toContain("advertises gRPC 198.19.0.2:8075");
    await cluster.serveAll();
    await expectOneSoundRing(cluster, expect);
    expect(await gossipAddresses(cluster)).toEqual(all.map(({ address }) => `${address}:7946`));
    await cluster.pushAndClone((await cluster.repositoryPerOwner()).values(), cluster.host(2), cluster.host(3));
    await cluster.host(1).killAll();
    expect((await cluster.serve(cluster.host(1))).output).toContain(`gossip    ${cluster.host(1).address}:7946`);
    await expectOneSoundRing(cluster, expect);
  });

  test("running nodes follow their hosts to other addresses, all at once, with and without advertise_host", async ({ expect }) => {
    await using cluster = await open(2);
    const [first, second] = [cluster.host(1), cluster.host(2)];
    await cluster.configure();
    await cluster.serveAll((host) => (host === second ? { args: `--advertise-host ${host.name}` } : {}));
    const paths = [...(await cluster.repositoryPerOwner()).values()];
    await cluster.pushAndClone(paths, first, second);

    for (const host of [first, second]) {
      const address = host.address.replace(/\d+$/, "1$&");
      await host.must(`ip addr flush dev eth0; ip addr add ${address}/24 dev eth0`);
      Object.assign(host, { address });
    }
    await expect.poll(() => cluster.readiness(second), inTime).toBe(503);
    expect(await cluster.failures(second)).toMatch(/membership: advertise_host gitaly-2.internal resolves to .* does not have; update DNS/);

    for (const host of [first, second]) host.setHostsFile([first, second].map(({ address, name }) => `${address} ${name}`));
    await expect.poll(() => gossipAddresses(cluster), inTime).toEqual([first, second].map(({ address }) => `${address}:7946`));
    await expectOneSoundRing(cluster, expect);
    await cluster.pushAndClone(paths, first, second);
  });

  test("pods that start together, while their Service's name leads each only to itself", async ({ expect }) => {
    await using cluster = await open();
    const { all } = cluster.hosts;
    const record = ({ address }: (typeof all)[number]) => `${address} gitaly-nodes`;
    await cluster.configure();
    for (const host of all) host.setHostsFile([record(host)]);
    await Promise.all(all.map((host) => cluster.serve(host, `--join-addr http://gitaly-nodes:8075 --advertise-host ${host.address}`)));
    for (const host of all) host.setHostsFile(all.map(record));
    await expectOneSoundRing(cluster, expect);
  });

  test("a first address that works stays, although the join came over another network", async ({ expect }) => {
    await using cluster = await open(2);
    await Promise.all(cluster.hosts.all.map((host, i) => host.must(`ip addr add 198.19.1.${i + 1}/24 dev eth0`)));
    await cluster.configure();
    await cluster.serve(cluster.host(1));
    await cluster.serve(cluster.host(2), "--join-addr http://198.19.1.1");
    await expectOneSoundRing(cluster, expect);
    expect(await gossipAddresses(cluster)).toEqual(cluster.hosts.all.map(({ address }) => `${address}:7946`));
  });

  test("hosts that reach each other only over IPv6", async ({ expect }) => {
    await using cluster = await open(2);
    for (const [i, host] of cluster.hosts.all.entries()) {
      await host.must(`ip addr add fd00:27::${i + 1}/64 dev eth0 nodad`);
      await host.setFirewall({ input: [`iif eth0 ip saddr != ${cluster.hosts.network.address} reject`] });
      host.setHostsFile(["fd00:27::1 gitaly-1.internal"]);
    }
    await cluster.configure();
    await cluster.serveAll();
    await expectOneSoundRing(cluster, expect);
    expect(await gossipAddresses(cluster)).toEqual(["[fd00:27::1]:7946", "[fd00:27::2]:7946"]);
  });

  test("ports that a container runtime maps", async ({ expect }) => {
    await using cluster = await open(2);
    const mapped = cluster.host(2);
    const rules = [
      "tcp dport 18075 redirect to 8075",
      "tcp dport 18076 redirect to 8076",
      "meta l4proto {tcp, udp} th dport 17946 redirect to 7946",
    ];
    await mapped.must(`nft 'table ip ports { chain in { type nat hook prerouting priority -100; ${rules.join("; ")}; }; }'`);
    await mapped.setFirewall({ input: [`ip saddr ${cluster.host(1).address} ct state new ct status & dnat == 0 drop`] });
    await cluster.configure();
    const env = { GITALY_ADVERTISE_GRPC_PORT: "18075", GITALY_ADVERTISE_HTTP_PORT: "18076", GITALY_ADVERTISE_GOSSIP_PORT: "17946" };
    await cluster.serveAll((host) => (host === mapped ? { env } : {}));
    await expectOneSoundRing(cluster, expect);
    expect(await gossipAddresses(cluster)).toContain(`${mapped.address}:17946`);
    await cluster.pushAndClone((await cluster.repositoryPerOwner()).values(), cluster.host(1), cluster.host(1));
  });

  test("a node without the configuration file is told that it, or its seed, listens on loopback", async ({ expect }) => {
    await using cluster = await open(2);
    const noFile = { GITALY_CONFIG_FILE: "" };
    const stores = { GITALY_OBJECT_STORAGE_URL: cluster.storeUrl, GITALY_DATABASE_URL: cluster.databaseUrl };
    const first = await cluster.serve(cluster.host(1), "", { ...noFile, ...stores });
    expect(first.output).toContain("on this machine only; for other hosts, begin with: npx gitaly config init");
    const waiting = cluster.start(cluster.host(2), join, noFile);
    await expect
      .poll(() => waiting.output, inTime)
      .toMatch(/not ready yet: .*:8075 \(gRPC, TCP\): connection refused; .*listen on loopback by default/);
    expect(waiting.output).not.toContain("must be started without --join-addr");

    await cluster.host(1).killAll();
    const open8075 = "--insecure --listen-addr :8075 --http-addr :8076 --gossip-addr :7946";
    await cluster.serve(cluster.host(1), open8075, { ...noFile, ...stores });
    const cause = "other hosts cannot reach this node at 127.0.0.1, where it gossips: nodes listen on loopback by default";
    await expect.poll(() => waiting.output, inTime).toContain(`WARNING: cannot join http://gitaly-1.internal: ${cause}`);
    const { output } = await cluster.gitaly(cluster.host(2), "status", noFile);
    expect(output).toContain(`FAIL  membership: cannot join http://gitaly-1.internal: ${cause}`);
    expect(output).not.toContain("separate ring");
    expect((await cluster.gitaly(cluster.host(1), "members", noFile)).output).not.toContain("gitaly-2");
  });

  test("check names a port that is filtered in either direction, and joins nothing", async ({ expect }) => {
    await using cluster = await open(2);
    const [first, second] = [cluster.host(1), cluster.host(2)];
    await cluster.configure();
    await cluster.serve(first);
    await second.setFirewall({ input: ["tcp dport 8075 drop"], output: ["tcp dport 7946 drop"] });
    const { code, output } = await cluster.gitaly(second, `check ${join}`);
    expect(code).toBe(1);
    expect(output).toContain(`gitaly-1:8075 cannot reach this node at ${second.address}:8075 (gRPC, TCP): timed out; allow TCP port 8075`);
    expect(output).toContain(`cannot reach gitaly-1:8075 at ${first.address}:7946 (gossip, TCP): timed out; allow TCP port 7946`);
    expect(await cluster.status(first)).toMatchObject({ memberCount: 1 });
    expect(await cluster.failures(first)).toBe("");
  });

  test("nodes of one store form one cluster although their join names list only some of them", async ({ expect }) => {
    await using cluster = await open(4);
    const { all } = cluster.hosts;
    const lines = all.map(({ address }) => `${address} gitaly.internal`);
    for (const [i, host] of all.entries()) host.setHostsFile(i < 2 ? lines.slice(0, 2) : lines.slice(2));
    await cluster.configure();
    await Promise.all(all.map((host) => cluster.serve(host, "--join-addr http://gitaly.internal", { RESOLV_MULTI: "on" })));
    await expectOneSoundRing(cluster, expect);
  });

  test("hosts with embedded databases of their own serve git, and refuse what needs a shared one", async ({ expect }) => {
    await using cluster = await open(2);
    const [first, second] = [cluster.host(1), cluster.host(2)];
    await cluster.configure("/^\\[database]/,$d");
    // Each starts before it can reach the other, so neither learns of the other's database.
    await cluster.serve(second, join);
    await cluster.serve(first);
    await expect.poll(() => cluster.ringSize(), inTime).toBe(2);
    const remedy = "set database.url to the same PostgreSQL database on every node";
    for (const host of [first, second])
      await expect.poll(() => cluster.failures(host), { timeout: 90_000 }).toMatch(new RegExp(`^database: .*${remedy}$`));
    const paths = [...(await cluster.repositoryPerOwner()).values()];
    await cluster.pushAndClone(paths, first, second);
    for (const command of ["repo list", "preview --remove gitaly-2:8075", `repo set ${paths[0]} --default-branch other --replicas 2`]) {
      expect(await cluster.gitaly(first, command), command).toMatchObject({ code: 1, output: expect.stringContaining(remedy) });
    }
    expect((await cluster.gitaly(first, `repo info ${paths[0]}`)).output).not.toContain("other");
    expect((await cluster.gitaly(first, "members")).output).toMatch(/^gitaly-2:8075 .* database differs: /m);
  });
});
