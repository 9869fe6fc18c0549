import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { packageRoot } from "../../../src/base/index.ts";
import { until } from "../base/until.ts";
import { whenReady } from "./host-cluster.ts";
import type { Host, HostProcess } from "./hosts.ts";

/** Where a host sees this checkout and Node.js, so that users other than root can run them. */
const installed = "/var/lib/installed";

/**
 * A host with an `/etc` and a `/var/lib` of its own, on which a guide's commands for root run as typed. It has stand-ins for what needs
 * the outside or a terminal: `npm install`, `scp`, `htpasswd`, and `systemctl`, which runs the installed unit as the unit's user.
 */
export class GuideHost {
  readonly host: Host;
  readonly #prelude: string;
  #node: HostProcess | undefined;

  /** `htpasswd` gives each user the password of `passwordHash`. */
  constructor(host: Host, hostsFile: readonly string[], passwordHash: string) {
    this.host = host;
    const { disk } = host;
    const files = {
      "etc/passwd": "root:x:0:0::/var/lib/root:/bin/sh\nsshd:x:100:100::/run/sshd:/bin/false\n",
      "etc/group": "root:x:0:\nsshd:x:100:\n",
      "etc/nsswitch.conf": "passwd: files\ngroup: files\nhosts: files\n",
      "etc/hosts": ["127.0.0.1 localhost", ...hostsFile, ""].join("\n"),
      "etc/resolv.conf": "nameserver 127.0.0.1\n",
      "etc/ssh/sshd_config": "Include /etc/ssh/sshd_config.d/*.conf\nHostKey /etc/ssh/host_key\nPidFile none\n",
      [`${installed}/node`]: "",
    };
    const dirs = ["etc/ssl", "etc/systemd/system", "etc/ssh/sshd_config.d", "var/lib/root/.ssh", `${installed}/package`];
    for (const dir of dirs) mkdirSync(join(disk, dir), { recursive: true });
    for (const [path, text] of Object.entries(files)) writeFileSync(join(disk, path), text);
    copyFileSync("/etc/ssl/openssl.cnf", join(disk, "etc/ssl/openssl.cnf"));
    const command = `#!/bin/sh\nexec ${installed}/node ${installed}/package/cmd/gitaly/gitaly.js "$@"\n`;
    writeFileSync(join(disk, installed, "gitaly"), command, { mode: 0o755 });
    this.#prelude = `mount --bind -o ro ${packageRoot} ${disk}${installed}/package
      mount --bind -o ro ${process.execPath} ${disk}${installed}/node
      mount --rbind ${disk}/var/lib /var/lib
      mount --bind ${disk}/etc /etc
      mount -t tmpfs tmpfs /run
      export HOME=/var/lib/root; cd
      set -o pipefail
      npm() { test "$1" = install; }
      htpasswd() { echo "$3:"'${passwordHash}' > "$2"; }
      scp() {
        local paths=()
        for path; do
          case $path in *:*) path=\${path#root@}; path=${dirname(disk)}/\${path/:/};; esac
          paths+=("$path")
        done
        cp "\${paths[@]}"
      }`;
  }

  /** Runs a script that must succeed, and returns its output. A `systemctl` line ends the shell before it. */
  async run(script: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
    let output = "";
    for (const part of script.split(/^(systemctl .*)$/m).filter((text) => text.trim() !== "")) {
      if (part.startsWith("systemctl ")) await this.#systemctl(part);
      else output += await this.host.must(this.#onHost(part), env);
    }
    return output;
  }

  #onHost(script: string): string {
    const here = script.replaceAll("/usr/lib/node_modules/gitaly-gossip", `${installed}/package`);
    return `${this.#prelude}\n${here.replaceAll("/usr/bin/gitaly", `${installed}/gitaly`)}`;
  }

  async #systemctl(command: string): Promise<void> {
    if (/^systemctl (enable --now|start) gitaly$/.test(command)) await this.#startUnit();
    else if (command === "systemctl stop gitaly") await this.#stopUnit();
    else if (command === "systemctl reload ssh") await this.#startSshd();
    else throw new Error(`no stand-in for: ${command}`);
  }

  async #startUnit(): Promise<void> {
    const unit = readFileSync(join(this.host.disk, "etc/systemd/system/gitaly.service"), "utf8");
    const setting = (name: string) => new RegExp(`^${name}=-?(.*)$`, "m").exec(unit)?.[1]?.replace("%S", "/var/lib");
    const user = setting("User");
    const script = `install -d -o ${user} /var/lib/${setting("StateDirectory")}
      set -a; ${setting("Environment")}; . ${setting("EnvironmentFile")}; HOME=~${user}; PATH=/usr/bin:/bin; cd /
      exec setpriv --reuid ${user} --regid ${user} --init-groups --no-new-privs ${setting("ExecStart")}`;
    this.#node = this.host.start(this.#onHost(script));
    await whenReady(this.#node);
  }

  async #stopUnit(): Promise<void> {
    this.#node?.child.kill("SIGTERM");
    const code = await this.#node?.ended;
    if (code !== 0) throw new Error(`${this.host.name}: the node ended with ${code}: ${this.#node?.output}`);
  }

  async #startSshd(): Promise<void> {
    const script = `mkdir /run/sshd; ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/host_key; exec /usr/sbin/sshd -D -e`;
    const sshd = this.host.start(this.#onHost(script));
    await until("sshd listens", () => {
      if (sshd.child.exitCode !== null) throw new Error(`sshd ended: ${sshd.output}`);
      return sshd.output.includes("Server listening");
    });
  }
}
