import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdirSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { packageRoot } from "../../../src/base/index.ts";
import { tempDir } from "../base/temp-dir.ts";
import { removeDataDirs } from "../server/gitaly-process.ts";
import { type NamespaceNetwork, openNamespaces } from "./network-namespaces.ts";

/** A shell script that runs on a host. */
export interface HostProcess {
  readonly child: ChildProcess;
  /** Standard output and error so far. */
  readonly output: string;
  readonly ended: Promise<number | string>;
}

/** The reason why this machine cannot make hosts; undefined if it can. */
export function hostsMissing(): string | undefined {
  const network = openNamespaces(1);
  if ("missing" in network) return network.missing;
  using _network = network;
  try {
    const [command = "", ...args] = network.hosts[0]?.prefix ?? [];
    execFileSync(command, [...args, "unshare", "--mount", "--uts", "nft", "list", "ruleset"], { stdio: "ignore" });
    return undefined;
  } catch {
    return "unshare or nft does not work here";
  }
}

/** A network namespace with a host name, a hosts file, a firewall and a home directory of its own. It has no name server. */
export class Host {
  /** gitaly-1.internal */
  readonly name: string;
  readonly address: string;
  /** Its home directory, as this machine sees it. On the host, every host's home has the same path. */
  readonly disk: string;
  readonly #prefix: readonly string[];
  readonly #root: string;
  readonly #processes: HostProcess[] = [];

  constructor(name: string, { address, prefix }: NamespaceNetwork["hosts"][number], root: string) {
    this.name = name;
    this.address = address;
    this.disk = join(root, name);
    this.#prefix = prefix;
    this.#root = root;
    mkdirSync(this.disk);
  }

  /** Replaces the hosts file. Running processes see the change. */
  setHostsFile(lines: readonly string[]): void {
    writeFileSync(`${this.disk}.hosts`, ["127.0.0.1 localhost", ...lines, ""].join("\n"));
  }

  /** Starts a bash script in the home directory. `gitaly` is on the path. */
  start(script: string, env: Readonly<Record<string, string>> = {}): HostProcess {
    const home = join(this.#root, "home");
    const enter = `hostname ${this.name.split(".")[0]}
      mount --bind ${this.disk}.hosts /etc/hosts
      mount --bind ${this.#root}/resolv.conf /etc/resolv.conf
      mount --bind ${this.disk} ${home}
      cd ${home}`;
    const [command = "", ...args] = [...this.#prefix, "unshare", "--mount", "--uts", "bash", "-ec", `${enter}\n${script}`];
    const path = [join(this.#root, "bin"), dirname(process.execPath), process.env["PATH"]].join(":");
    const child = spawn(command, args, { stdio: ["ignore", "pipe", "pipe"], detached: true, env: { PATH: path, HOME: home, ...env } });
    const started = { child, output: "", ended: once(child, "close").then(([code, signal]) => (code ?? signal) as number | string) };
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (chunk) => {
        started.output += chunk;
      });
    }
    this.#processes.push(started);
    return started;
  }

  /** Runs a bash script to its end. */
  async run(script: string, env?: Readonly<Record<string, string>>): Promise<{ code: number | string; output: string }> {
    const started = this.start(script, env);
    return { code: await started.ended, output: started.output };
  }

  /** Runs a script that must succeed, and returns its output. */
  async must(script: string, env?: Readonly<Record<string, string>>): Promise<string> {
    const { code, output } = await this.run(script, env);
    if (code !== 0) throw new Error(`${this.name}: ${script}: exit ${code}: ${output}`);
    return output;
  }

  /** Replaces the firewall by these nftables rules. Without rules it passes everything. */
  async setFirewall(rules: { readonly input?: readonly string[]; readonly output?: readonly string[] } = {}): Promise<void> {
    const chain = (hook: "input" | "output") =>
      `chain ${hook} {\ntype filter hook ${hook} priority 0;\n${(rules[hook] ?? []).join("\n")}\n}`;
    await this.must(
      `nft -f - <<'END'\ntable inet test\ndelete table inet test\ntable inet test {\n${chain("input")}\n${chain("output")}\n}\nEND`,
    );
  }

  /** Kills the process group of every script that still runs. */
  async killAll(): Promise<void> {
    for (const { child } of this.#processes) {
      if (child.pid !== undefined && child.exitCode === null && child.signalCode === null) process.kill(-child.pid, "SIGKILL");
    }
    await Promise.all(this.#processes.map(({ ended }) => ended));
  }
}

/** Hosts on one bridge that know each other by name. */
export interface Hosts extends AsyncDisposable {
  readonly all: readonly Host[];
  /** This machine on the bridge. */
  readonly network: NamespaceNetwork;
  /** The address of a further host on which nothing runs. */
  readonly idleAddress: string;
  /** The lines of a hosts file that names every host. */
  readonly names: readonly string[];
}

/** Makes hosts named gitaly-1.internal and so on. */
export async function openHosts(count: number): Promise<Hosts> {
  const network = openNamespaces(count + 1);
  if ("missing" in network) throw new Error(network.missing);
  const dir = await tempDir();
  for (const name of ["home", "bin"]) mkdirSync(join(dir.path, name));
  symlinkSync(join(packageRoot, "cmd", "gitaly", "gitaly.js"), join(dir.path, "bin", "gitaly"));
  writeFileSync(join(dir.path, "resolv.conf"), "nameserver 127.0.0.1\n");
  const all = network.hosts.slice(0, count).map((host, i) => new Host(`gitaly-${i + 1}.internal`, host, dir.path));
  const names = all.map(({ address, name }) => `${address} ${name}`);
  for (const host of all) host.setHostsFile(names);
  return {
    all,
    network,
    idleAddress: network.hosts[count]?.address ?? "",
    names,
    [Symbol.asyncDispose]: async () => {
      await Promise.all(all.map((host) => host.killAll()));
      for (const { disk } of all) {
        const dataDirs = join(disk, ".local", "share");
        mkdirSync(dataDirs, { recursive: true });
        await removeDataDirs(dataDirs);
      }
      network[Symbol.dispose]();
      await dir[Symbol.asyncDispose]();
    },
  };
}

/** A name for a database or a key prefix. */
export function uniqueName(): string {
  return `t${randomBytes(6).toString("hex")}`;
}
