import { type ChildProcess, execFile, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { parse } from "yaml";
import { packageRoot } from "../../../src/base/index.ts";
import { until } from "../base/until.ts";
import type { NamespaceHost, NamespaceNetwork } from "./network-namespaces.ts";

interface Service {
  readonly image: string;
  readonly build?: { readonly dockerfile: string };
  readonly entrypoint?: readonly string[];
  readonly command?: readonly string[];
  readonly environment?: Readonly<Record<string, string>>;
  readonly configs?: readonly { readonly source: string }[];
  readonly depends_on?: Readonly<Record<string, unknown>>;
  readonly healthcheck: { readonly test: readonly string[] };
}

/** docker-compose.yml. Compose reads `$$` as one dollar sign. */
export const composeFile = parse(readFileSync(join(packageRoot, "docker-compose.yml"), "utf8").replaceAll("$$", "$"), { merge: true }) as {
  readonly services: Readonly<Record<string, Service>>;
  readonly configs: Readonly<Record<string, { readonly content: string }>>;
};

const run = promisify(execFile);
const postgresRoot = "/usr/lib/postgresql";
const PATH = [
  dirname(process.execPath),
  join(packageRoot, "node_modules", ".cache", "gitaly-gossip", "seaweedfs", "bin"),
  ...(existsSync(postgresRoot) ? readdirSync(postgresRoot).map((version) => join(postgresRoot, version, "bin")) : []),
  process.env["PATH"],
].join(":");
const gitaly = [process.execPath, join(packageRoot, "cmd", "gitaly", "gitaly.js")];
const PGDATA = "/var/lib/postgresql/data";

/** What the entrypoint of the `postgres` image does with an empty volume. Its arguments are the init scripts. */
const postgresEntrypoint = `set -e
  initdb --no-sync --username "$POSTGRES_USER" --pwfile <(echo "$POSTGRES_PASSWORD")
  echo "host all all all scram-sha-256" >>"$PGDATA/pg_hba.conf"
  echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
  echo "CREATE DATABASE $POSTGRES_DB" | postgres --single postgres
  for script; do eval "$script"; done
  exec postgres`;

/** What the entrypoint of SeaweedFS's image makes of the argument `server`, if `-volume.max` follows. */
const seaweedfsServer = ["env", "GODEBUG=fips140=on", "weed", "-logtostderr=true", "server", "-dir=.", "-master.volumeSizeLimitMB=1024"];

/** Gives a service the other services' host names, and empty volumes: they all lie below /var/lib. */
const container = `set -e
  mount --bind "$0" /etc/hosts
  for dir in /var/lib /run; do mount -t tmpfs -o mode=755 tmpfs $dir; done
  install -d -o postgres ${PGDATA} /run/postgresql
  cd /var/lib
  exec "$@"`;

/** The reason why the services cannot run on this machine; undefined if they can. */
export function composeProgramsMissing(): string | undefined {
  if (process.getuid?.() !== 0) return "network namespaces need root";
  const programs = ["weed", "pg_basebackup", "redis-server", "git-lfs", "curl", "ip", "tc"];
  const absent = programs.filter((name) => spawnSync("sh", ["-c", `command -v ${name}`], { env: { PATH } }).status !== 0);
  return absent.length > 0 ? `not installed: ${absent.join(", ")}` : undefined;
}

/** The program and arguments of a service, with this machine's programs in place of the image's. */
function commandOf({ image, entrypoint, command = [], configs = [] }: Service): readonly string[] {
  if (image.startsWith("gitaly-gossip:")) return [...gitaly, ...command];
  if (image.startsWith("redis:")) return ["redis-server", "--protected-mode", "no"];
  if (image.startsWith("chrislusf/seaweedfs:")) return [...seaweedfsServer, ...command.slice(1)];
  const scripts = configs.map(({ source }) => composeFile.configs[source]?.content ?? "");
  const asPostgres = ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"];
  return [...asPostgres, ...(entrypoint ?? ["bash", "-c", postgresEntrypoint, "entrypoint", ...scripts])];
}

/** The services of docker-compose.yml as plain processes, each in its own network, mount and PID namespace. */
export class ComposeProcesses implements AsyncDisposable {
  readonly #hosts: ReadonlyMap<string, NamespaceHost>;
  readonly #hostsFile: string;
  readonly #running = new Map<string, { readonly child: ChildProcess; readonly exited: Promise<unknown> }>();
  readonly #healthy = new Map<string, Promise<void>>();

  /** `network` has a host for each service. */
  constructor(network: NamespaceNetwork, dir: string) {
    this.#hosts = new Map(Object.keys(composeFile.services).map((name, i) => [name, network.hosts[i] as NamespaceHost]));
    this.#hostsFile = join(dir, "hosts");
    const lines = [...this.#hosts].map(([name, { address }]) => `${address} ${name}\n`);
    writeFileSync(this.#hostsFile, `127.0.0.1 localhost\n${lines.join("")}`);
  }

  /** Like `docker compose up --wait`. */
  async up(): Promise<void> {
    await Promise.all([...this.#hosts.keys()].map((name) => this.#whenHealthy(name)));
  }

  addressOf(name: string): string {
    return (this.#hosts.get(name) as NamespaceHost).address;
  }

  /** Like `docker compose exec NAME gitaly ARGS --json`. */
  async gitaly<T>(name: string, ...args: string[]): Promise<T> {
    return JSON.parse(await this.#exec(name, [...gitaly, ...args, "--json"])) as T;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const { child } of this.#running.values()) child.kill("SIGKILL");
    await Promise.all([...this.#running.values()].map(({ exited }) => exited));
  }

  #whenHealthy(name: string): Promise<void> {
    if (!this.#healthy.has(name)) this.#healthy.set(name, this.#start(name));
    return this.#healthy.get(name) as Promise<void>;
  }

  async #start(name: string): Promise<void> {
    const service = composeFile.services[name] as Service;
    await Promise.all(Object.keys(service.depends_on ?? {}).map((other) => this.#whenHealthy(other)));
    const [program = "", ...args] = this.#inside(name, commandOf(service));
    const child = spawn(program, args, { env: this.#env(name), stdio: ["ignore", "pipe", "pipe"] });
    this.#running.set(name, { child, exited: once(child, "exit") });
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += chunk));
    const isHealthy = () => {
      if (child.exitCode !== null) throw new Error("it exited");
      return this.#exec(name, service.healthcheck.test.slice(1)).then(
        () => true,
        () => false,
      );
    };
    await until("healthy", isHealthy, 90_000).catch((cause: unknown) => {
      throw new Error(`${name} did not start:\n${output}`, { cause });
    });
  }

  async #exec(name: string, command: readonly string[]): Promise<string> {
    const [program = "", ...args] = this.#inside(name, command);
    return (await run(program, args, { env: this.#env(name) })).stdout;
  }

  #inside(name: string, command: readonly string[]): readonly string[] {
    const { prefix } = this.#hosts.get(name) as NamespaceHost;
    // The outer shell stays root: the kernel clears the parent-death signal of a process that changes its user.
    const init = ["sh", "-c", '"$@"; exit $?', "init"];
    return [...prefix, "unshare", "--pid", "--kill-child", "--mount-proc", ...init, "sh", "-c", container, this.#hostsFile, ...command];
  }

  #env(name: string): Record<string, string> {
    return { PATH, PGDATA, HOME: "/var/lib", ...composeFile.services[name]?.environment };
  }
}
