import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../../support/base/until.ts";
import type { HostCluster } from "../../support/cluster/host-cluster.ts";
import type { Host } from "../../support/cluster/hosts.ts";
import { createCertificate, type TestCertificate } from "../../support/network/certificates.ts";
import { hostsSuite } from "./hosts-suite.ts";

const { skip, open } = hostsSuite("day two");
const [oldToken, newToken] = ["the-token-that-has-leaked", "the-token-that-replaces-it"];
const [oldCa, newCa] = [createCertificate({ subject: "the old CA" }), createCertificate({ subject: "the new CA" })];
const bothCas = oldCa.certificate + newCa.certificate;
const paths = ["a.git", "b.git", "c.git", "d.git"];

function put({ disk }: Host, name: string, text: string): void {
  writeFileSync(join(disk, `${name}.new`), text);
  renameSync(join(disk, `${name}.new`), join(disk, name));
}

/** A file with the first host as the only join address. */
function configuration({ storeUrl, databaseUrl }: HostCluster, { name }: Host, [token, second]: readonly string[]): string {
  return `advertise_host = "${name}"
data_dir = "data"
tls_listen_addr = "[::]:9999"
https_addr = "[::]:8443"
object_storage.url = "${storeUrl}"
database.url = "${databaseUrl}"
tls = { certificate_path = "node.crt", key_path = "node.key", ca_path = "ca.crt" }
auth.token = "${token}"
${second === undefined ? "" : `auth.second_token = "${second}"`}
[cluster]
join_addrs = ["https://gitaly-1.internal:9999"]
gossip_addr = "[::]:7946"
encryption_keys = ["${Buffer.alloc(32, 7).toString("base64")}"]
replicas = 2
`;
}

/** Pushes new branches through each node in turn, with the token in the file `token`. Prints "NODE PATH BRANCH" if one is acknowledged. */
const pushLoop = `export GIT_SSL_CAINFO=$HOME/ca.crt GIT_TERMINAL_PROMPT=0
  git init -q pushes; cd pushes; paths=(${paths.join(" ")})
  for ((i = 0; ; i++)); do
    test ! -e ../stop || exit 0
    git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m $i
    node=gitaly-$((i % 3 + 1)).internal path=\${paths[i % 4]}
    if timeout 10 git push -q https://admin:$(<../token)@$node:8443/$path HEAD:refs/heads/b$i 2>/dev/null; then echo $node $path b$i; fi
    sleep 0.2
  done`;

/** Asks each node over HTTPS without credentials and with a wrong password, and prints each status code. */
const strangerLoop = `until test -e stop; do
    for user in "" admin:wrong@; do
      curl -s --cacert ca.crt -m 2 -o /dev/null -o /dev/null -o /dev/null -w '%{http_code}\\n' \\
        "https://\${user}gitaly-"{1,2,3}".internal:8443/a.git/info/refs?service=git-receive-pack" || true
    done
    sleep 0.5
  done`;

/** The error code of a gRPC request over TLS, or "ok". */
async function grpcCode(address: string, token?: string): Promise<unknown> {
  await using client = new GitalyClient({ addresses: `grpcs://${address}:9999`, tls: { ca: bothCas }, ...(token && { token }) });
  return await client.cluster.listMembers({}, { signal: AbortSignal.timeout(1000) }).then(
    () => "ok",
    ({ code }) => code,
  );
}

test.skipIf(skip)(
  "under load, three hosts rotate the token, replace the CA, change an address and restart without the first host",
  async ({ annotate }) => {
    await using cluster = await open(4);
    const [first, second, third, workstation] = [cluster.host(1), cluster.host(2), cluster.host(3), cluster.host(4)];
    const { names } = cluster.hosts;
    const newAddress = third.address.replace(/\d+$/, "99");
    const addresses = [first.address, second.address, third.address, newAddress];
    const certificate = ({ name }: Host, issuer: TestCertificate) => createCertificate({ hosts: [name, ...addresses], issuer });
    let running = [first, second, third];

    /** Waits until `status` prints `expected`. Its exit code must match its lines every time. */
    const expectStatus = async (host: Host, expected: (output: string) => boolean) => {
      let last = "";
      const holds = async () => {
        const { code, output } = await cluster.gitaly(host, "status");
        last = output;
        expect(code, output).toBe(/^FAIL/m.test(output) ? 1 : 0);
        return expected(output);
      };
      await until(`the status of ${host.name} is as expected`, holds, 90_000, () => last);
    };
    const expectHealthy = async (note?: RegExp) => {
      const ready = new RegExp(` ${running.length} of \\d members ready`);
      for (const host of running)
        await expectStatus(host, (text) => ready.test(text) && !/^FAIL/m.test(text) && (note?.test(text) ?? true));
    };

    for (const host of running) {
      const { certificate: cert, key } = certificate(host, oldCa);
      put(host, "node.crt", cert);
      put(host, "node.key", key);
      put(host, "ca.crt", oldCa.certificate);
      put(host, "gitaly.toml", configuration(cluster, host, [oldToken]));
    }
    await Promise.all(running.map((host) => cluster.serve(host)));
    await expectHealthy();
    for (const path of paths) expect(await cluster.gitaly(first, `repo create ${path}`)).toMatchObject({ code: 0 });

    put(workstation, "token", oldToken);
    put(workstation, "ca.crt", oldCa.certificate);
    const pushes = workstation.start(pushLoop);
    const strangers = workstation.start(strangerLoop);
    const strangersCodes = new Set<unknown>();
    const grpcStrangers = setInterval(() => {
      for (const address of addresses) void grpcCode(address).then((code) => strangersCodes.add(code));
    }, 1500);
    using _stop = { [Symbol.dispose]: () => clearInterval(grpcStrangers) };

    const expectPushes = async () => {
      const from = pushes.output.length;
      const hasPushed = () => running.every(({ name }) => pushes.output.includes(name, from));
      await until("each node has acknowledged a push", hasPushed, 60_000, () => pushes.output.slice(from));
    };
    /** A healthy status is true: each running node acknowledges a new push. */
    const expectServing = async () => {
      await expectHealthy();
      await expectPushes();
    };
    const rollOut = async (tokens: readonly string[]) => {
      for (const host of running) {
        put(host, "gitaly.toml", configuration(cluster, host, tokens));
        const node = cluster.nodes.get(host);
        node?.child.kill("SIGTERM");
        expect(await node?.ended).toBe(0);
        await cluster.serve(host);
        await expectServing();
      }
    };
    const admitted = (token: string) => Promise.all(running.map(async ({ address }) => (await grpcCode(address, token)) === "ok"));

    await rollOut([oldToken, newToken]);
    await expectHealthy(/^note .*rotation/m);
    expect([await admitted(oldToken), await admitted(newToken), await admitted("neither")].map(String)).toEqual([
      "true,true,true",
      "true,true,true",
      "false,false,false",
    ]);
    await rollOut([newToken, oldToken]);
    put(workstation, "token", newToken);
    await rollOut([newToken]);
    expect(await admitted(oldToken)).toEqual([false, false, false]);
    for (const host of running) await expectStatus(host, (text) => !text.includes("rotation"));

    for (const host of [...running, workstation]) put(host, "ca.crt", bothCas);
    for (const host of running) {
      const { certificate: cert, key } = certificate(host, newCa);
      put(host, "node.crt", cert);
      await expectStatus(host, (text) => /^FAIL {2}tls: .*key/m.test(text));
      put(host, "node.key", key);
      await expectServing();
    }
    for (const host of [...running, workstation]) put(host, "ca.crt", newCa.certificate);
    await expectServing();

    await third.must(`ip addr del ${third.address}/24 dev eth0; ip addr add ${newAddress}/24 dev eth0`);
    for (const host of cluster.hosts.all) host.setHostsFile(names.map((line) => line.replace(`${third.address} `, `${newAddress} `)));
    const isListed = async () => (await cluster.gitaly(first, "members --json")).output.includes(`${newAddress}:7946`);
    await until("the first node knows the new address", isListed, 90_000);
    await expectServing();

    await Promise.all(running.map((host) => host.killAll()));
    running = [second, third];
    await Promise.all(running.map((host) => cluster.serve(host)));
    await expectServing();
    await third.killAll();
    running = [second];
    // The last node cannot tell that the others are dead, and not just out of its reach.
    await expectStatus(second, (text) => /^note .*gitaly-3/m.test(text) && /^FAIL {2}membership: cannot join/m.test(text));
    await expectPushes();
    await third.must("rm -r data");
    running = [second, third];
    await cluster.serve(third);
    await expectServing();

    await workstation.must("touch stop");
    await Promise.all([pushes.ended, strangers.ended]);
    expect(new Set(strangers.output.trim().split("\n"))).toEqual(new Set(["401", "000"]));
    expect(strangersCodes).toContain("unauthenticated");
    expect(strangersCodes).not.toContain("ok");
    const stored = await workstation.must(`for path in ${paths.join(" ")}; do
      GIT_SSL_CAINFO=ca.crt git clone -q --mirror https://admin:${newToken}@${third.name}:8443/$path
      git -C $path fsck --no-progress --no-dangling 2>/dev/null; git -C $path for-each-ref --format="$path %(refname:short) %(subject)"
    done`);
    const acknowledged = [...pushes.output.matchAll(/^\S+ (\S+) b(\d+)$/gm)].map(([, path, n]) => `${path} b${n} ${n}`);
    expect(stored.split("\n")).toEqual(expect.arrayContaining(acknowledged));
    await annotate(`${acknowledged.length} pushes were acknowledged, and ${strangers.output.match(/401/g)?.length} strangers refused`);
  },
  900_000,
);
