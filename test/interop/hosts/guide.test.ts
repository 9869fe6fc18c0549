import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../../src/base/index.ts";
import { whenReady } from "../../support/cluster/host-cluster.ts";
import { hostsSuite } from "./hosts-suite.ts";

const { skip, open } = hostsSuite("the cluster guide");

test.skipIf(skip)(
  "the commands of the cluster guide form a cluster on three hosts, push through one and clone through another",
  async () => {
    await using cluster = await open();
    const guide = readFileSync(join(packageRoot, "docs", "guides", "cluster.md"), "utf8");
    const [everywhere, ...blocks] = [...guide.matchAll(/^```sh\n(# on (.*)\n[^`]*)^```$/gm)];
    expect([everywhere?.[2], blocks.length]).toEqual(["every host", 3]);
    const second = cluster.host(2);
    await second.must("git init -q -b main; git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m first");
    // The hosts run no SSH server.
    const scp = `scp() { cp -p "$2" "${join(second.disk, "..")}/\${3%:}/"; }`;
    let output = "";
    for (const [, text = "", where = ""] of blocks) {
      const commands = text.replace(/'s3:.*?'/, `'${cluster.storeUrl}'`).replace(/postgres:\S+/, cluster.databaseUrl);
      const script = [scp, everywhere?.[1], commands].join("\n");
      for (const host of cluster.hosts.all.filter(({ name }) => where.includes(name))) {
        if (!commands.includes("gitaly serve")) output = await host.must(script);
        else {
          const node = host.start(script, cluster.env);
          await whenReady(node);
          expect(node.output).toMatch(/ is ready\n/);
          if (host !== cluster.host(1)) expect(node.output).toMatch(/ok {4}membership: .*gitaly-1:8075 and this host reach each other/);
        }
      }
    }
    for (const host of cluster.hosts.all) expect(output).toMatch(new RegExp(`^${cluster.nameOf(host)} .* ${host.address}:7946 `, "m"));
    expect(await second.must("git -C app log --format=%s origin/main")).toBe("first\n");
    expect(statSync(join(second.disk, "gitaly.toml")).mode & 0o777).toBe(0o600);
    await expect.poll(() => cluster.ringSize()).toBe(3);
    for (const host of cluster.hosts.all) await expect.poll(() => cluster.failures(host)).toBe("");

    const running = await cluster.gitaly(second, "check");
    expect(running).toMatchObject({
      code: 0,
      output: expect.stringContaining("membership: the node gitaly-2:8075 runs and reaches its peers"),
    });
    const again = await cluster.gitaly(second, `config init --object-storage s3://other --database ${cluster.databaseUrl}`);
    expect(again).toMatchObject({ code: 2, output: expect.stringContaining("exists and was left as it is") });
    expect(readFileSync(join(second.disk, "gitaly.toml"), "utf8")).toContain(cluster.token);
  },
);
