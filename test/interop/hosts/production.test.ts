import { readFileSync, writeFileSync } from "node:fs";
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

/** Runs the samples of docs/deploy on the workstation, as `localhost`, and sends Git and LFS through each. */
async function expectProxiesToWork(cluster: HostCluster, workstation: GuideHost, typing: Record<string, string>): Promise<void> {
  const { host } = workstation;
  const etc = join(host.disk, "etc");
  const sample = (name: string) =>
    readFileSync(join(packageRoot, "docs", "deploy", name), "utf8")
      .replaceAll(/10\.0\.0\.(\d)/g, (_, n) => cluster.host(Number(n)).address)
      .replaceAll(/\/etc\/(haproxy|nginx)/g, etc);
  const temporary = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"].map((kind) => `${kind}_temp_path ${etc}/${kind};`).join(" ");
  const server = `listen 443 ssl; ssl_certificate git.pem; ssl_certificate_key git.pem;\n${sample("nginx-git.conf")}`;
  const nginx = `daemon off; master_process off; pid nginx.pid; events {} http { access_log off; ${temporary} server { ${server} } }`;
  writeFileSync(join(etc, "nginx.conf"), nginx);
  writeFileSync(join(etc, "haproxy.cfg"), sample("haproxy-git.cfg"));
  await workstation.run(`cp gitaly-ca.crt /etc/ca.crt
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=localhost -addext subjectAltName=DNS:localhost -keyout proxy.key -out proxy.crt 2>&1
    cat proxy.crt proxy.key > /etc/git.pem
    git lfs install; git lfs track '*.bin'`);
  const proxies = {
    "https://localhost:8443": `haproxy -db -f ${etc}/haproxy.cfg`,
    "https://localhost/git": `nginx -e stderr -p ${etc} -c nginx.conf`,
  };
  for (const [index, [base, command]] of Object.entries(proxies).entries()) {
    const proxy = host.start(`exec /usr/sbin/${command}`);
    const curl = `curl -fsS --cacert ${etc}/git.pem`;
    const isReady = async () => (await host.run(`${curl} ${base}/-/ready`)).code === 0;
    await until(`${base} is ready`, isReady, 30_000, () => proxy.output);
    const url = `${base.replace("//", "//ada@")}/other.git`;
    const script = `git checkout -q -B proxied; echo ${base} > large.bin; git add .gitattributes large.bin; git commit -q -m LFS
      git push -q ${url} proxied; git clone -q -b proxied ${url} clone-${index}; cat clone-${index}/large.bin`;
    expect(await workstation.run(script, { ...typing, GIT_SSL_CAINFO: `${etc}/git.pem` })).toContain(`${base}\n`);
    const forged = ["Host: other.example", "Prefix: /other", "Port: 1"].map((header) => `-H 'X-Forwarded-${header}'`).join(" ");
    expect(await host.must(`${curl} ${forged} -u "ada:$PASSWORD" ${base}/other.git`, typing)).toContain(`git clone ${base}/other.git<`);
  }
}

test.skipIf(skip)(
  "the commands of the production guide set up three hosts with TLS, users and SSH, and restore a backup; the sample proxies work in front of them",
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
      if (text.includes("systemctl enable")) {
        for (const host of hosts) await host.run(`echo GITALY_HTTP_TRUSTED_PROXIES=${cluster.host(4).address} >> /etc/gitaly/environment`);
      }
      const script = filledIn(text, cluster, publicKey.trim());
      output = (await Promise.all(hosts.map((host) => host.run(script, typing)))).join("");
      if (/^systemctl (enable|start)/m.test(text)) await until("three nodes are ready", isSettled, 90_000);
    }

    expect(await workstation.run("git -C app log --format=%s origin/main")).toBe("before the backup\n");
    expect(await admin("gitaly repo list")).toContain("demo/app.git");
    await expect(workstation.run(`git ls-remote ${url}`, { ...typing, PASSWORD: "wrong" })).rejects.toThrow("Authentication failed");
    const oneUrl = "https://git.example.com:8443";
    expect(await admin("gitaly repo create other.git")).toContain(`${oneUrl}/other.git`);
    const lfs = await workstation.run("ssh git@git.example.com git-lfs-authenticate demo/app.git download");
    expect(JSON.parse(lfs)).toMatchObject({ href: `${oneUrl}/demo/app.git/info/lfs` });

    await expectProxiesToWork(cluster, workstation, typing);
    await first.run("systemctl stop gitaly");
    const restored = await workstation.run(`git clone -q ${url} restored; git -C restored log --format=%s`, typing);
    expect(restored).toBe("before the backup\n");
  },
  600_000,
);
