import { readFileSync } from "node:fs";
import { join } from "node:path";
import { hash } from "bcrypt";
import { expect, test } from "vitest";
import { packageRoot } from "../../../src/base/index.ts";
import { until } from "../../support/base/until.ts";
import { GuideHost } from "../../support/cluster/guide-host.ts";
import type { HostCluster } from "../../support/cluster/host-cluster.ts";
import { hostsSuite } from "./hosts-suite.ts";

const { skip, open } = hostsSuite("the production guide");
const guide = readFileSync(join(packageRoot, "docs", "guides", "production.md"), "utf8");
const password = "ada's password";

/** Makes the replacements that the guide asks of its reader. Its buckets become prefixes of the test's bucket. */
function filledIn(script: string, { storeUrl, databaseUrl, env }: HostCluster, publicKey: string): string {
  return script
    .replaceAll(/s3:\/\/([\w/-]+)\?region=[\w-]+/g, (_, path) => storeUrl.replace("?", `/${path}?`))
    .replace("postgres://gitaly@db.internal/gitaly", databaseUrl)
    .replace("ACCESS-KEY", env["AWS_ACCESS_KEY_ID"] ?? "")
    .replace("SECRET-KEY", env["AWS_SECRET_ACCESS_KEY"] ?? "")
    .replace("DATABASE-PASSWORD", env["PGPASSWORD"] ?? "")
    .replace("PUBLIC-KEY", publicKey);
}

test.skipIf(skip)(
  "the commands of the production guide set up three hosts with TLS, users and SSH, and restore a backup",
  async () => {
    await using cluster = await open(4);
    const names = [1, 2, 3].map((n) => `${cluster.host(n).address} gitaly-${n}.internal gitaly-${n}`);
    const oneAddress = [1, 2, 3].map((n) => `${cluster.host(n).address} git.example.com`);
    const passwordHash = await hash(password, 4);
    const machine = (n: number) => new GuideHost(cluster.host(n), [...names, ...oneAddress], passwordHash);
    const [first, second, third, workstation] = [machine(1), machine(2), machine(3), machine(4)];
    const places = { "every host": [first, second, third], "gitaly-1.internal": [first], "your workstation": [workstation] };

    const publicKey = await workstation.run(`echo "multi on" > /etc/host.conf
      git config --global user.name Ada; git config --global user.email ada@example.com
      git init -q -b main; git commit -q --allow-empty -m "before the backup"
      printf '#!/bin/sh\\necho "$PASSWORD"\\n' > askpass; chmod +x askpass
      ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519; cat .ssh/id_ed25519.pub`);
    const typing = { GIT_ASKPASS: "/var/lib/root/askpass", PASSWORD: password };
    const url = "https://ada@git.example.com:8443/demo/app.git";
    const admin = (command: string) => first.run(`set -a; . /etc/gitaly/environment; ${command}`);
    const isSettled = async () => /3 of 3 members ready.*\nsettled\n$/s.test(await admin("gitaly status && echo settled || true"));

    const blocks = [...guide.matchAll(/^```(sh|text)\n(.*?)^```$/gms)];
    let output = "";
    for (const [, language, text = ""] of blocks) {
      if (language === "text") {
        expect(output).toContain(text);
        continue;
      }
      const hosts = places[/^# on (.*)/.exec(text)?.[1] as keyof typeof places];
      if (text.includes("systemctl stop")) {
        await workstation.run(`git commit -q --allow-empty -m "after the backup"; git push ${url} main`, typing);
      }
      const script = filledIn(text, cluster, publicKey.trim());
      output = (await Promise.all(hosts.map((host) => host.run(script, typing)))).join("");
      if (/^systemctl (enable|start)/m.test(text)) await until("three nodes are ready", isSettled, 90_000);
    }

    expect(await workstation.run("git -C app log --format=%s origin/main")).toBe("before the backup\n");
    expect(await admin("gitaly repo list")).toContain("demo/app.git");
    await expect(workstation.run(`git ls-remote ${url}`, { ...typing, PASSWORD: "wrong" })).rejects.toThrow("Authentication failed");
    await first.run("systemctl stop gitaly");
    const restored = await workstation.run(`git clone -q ${url} restored; git -C restored log --format=%s`, typing);
    expect(restored).toBe("before the backup\n");
  },
  600_000,
);
