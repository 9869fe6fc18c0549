import { copyFileSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../base/until.ts";
import { type PostgresCluster, startPostgresCluster } from "../db/postgres-cluster.ts";
import { startTcpFront, type TcpFront } from "../network/tcp-front.ts";
import { type RadosGateway, startRadosgw } from "../storage/radosgw.ts";
import { type Host, type HostProcess, type Hosts, openHosts, uniqueName } from "./hosts.ts";

/** The S3 server and PostgreSQL that the clusters of a test file share. */
export interface Backends extends AsyncDisposable {
  readonly s3: RadosGateway;
  readonly postgres: PostgresCluster;
}

export async function startBackends(): Promise<Backends> {
  const [s3, postgres] = await Promise.all([startRadosgw(), startPostgresCluster({ replicas: 0 })]);
  return {
    s3,
    postgres,
    [Symbol.asyncDispose]: async () => void (await Promise.all([s3, postgres].map((part) => part[Symbol.asyncDispose]()))),
  };
}

type Env = Readonly<Record<string, string>>;

/** Nodes on hosts of their own, with an empty store prefix and an empty database. This machine can always reach them. */
export class HostCluster implements AsyncDisposable {
  readonly hosts: Hosts;
  readonly store: TcpFront;
  readonly database: TcpFront;
  readonly storeUrl: string;
  readonly databaseUrl: string;
  /** The credentials for the store. */
  readonly env: Env;
  readonly nodes = new Map<Host, HostProcess>();

  private constructor(hosts: Hosts, store: TcpFront, database: TcpFront, name: string, { s3, postgres }: Backends) {
    this.hosts = hosts;
    this.store = store;
    this.database = database;
    const { address } = hosts.network;
    const { username, password } = new URL(postgres.primary.url);
    this.storeUrl = `s3://${new URL(s3.url).hostname}/${name}?region=us-east-1&endpoint=http://${address}:${store.port}`;
    this.databaseUrl = `postgres://${username}@${address}:${database.port}/${name}`;
    this.env = { AWS_ACCESS_KEY_ID: s3.accessKey, AWS_SECRET_ACCESS_KEY: s3.secretKey, PGPASSWORD: password };
  }

  static async open(backends: Backends, count = 3): Promise<HostCluster> {
    const { s3, postgres } = backends;
    const name = uniqueName();
    await postgres.sql(postgres.primary, `CREATE DATABASE ${name}`);
    const hosts = await openHosts(count);
    const front = (url: string) => startTcpFront(Number(new URL(url).port), { host: hosts.network.address });
    return new HostCluster(hosts, await front(s3.endpoint), await front(postgres.primary.url), name, backends);
  }

  host(number: number): Host {
    const host = this.hosts.all[number - 1];
    if (!host) throw new Error(`there is no host ${number}`);
    return host;
  }

  /** The name of the node on a host. */
  nameOf({ name }: Host): string {
    return `${name.split(".")[0]}:8075`;
  }

  /** The cluster's token. */
  get token(): string {
    return /^token = "(.*)"$/m.exec(readFileSync(join(this.host(1).disk, "gitaly.toml"), "utf8"))?.[1] ?? "";
  }

  /** Runs `config init` on the first host, and copies the file to the others. `edit` is a sed script for it. */
  async configure(edit = ""): Promise<void> {
    const [first, ...others] = [this.host(1), ...this.hosts.all.slice(1)];
    await first.must(
      `gitaly config init --object-storage '${this.storeUrl}' --database '${this.databaseUrl}'; sed -i '${edit}' gitaly.toml`,
    );
    for (const { disk } of others) copyFileSync(join(first.disk, "gitaly.toml"), join(disk, "gitaly.toml"));
  }

  /** Runs a `gitaly` command with the configuration file. */
  gitaly(host: Host, args: string, env: Env = {}): ReturnType<Host["run"]> {
    return host.run(`gitaly ${args}`, { ...this.env, GITALY_CONFIG_FILE: "gitaly.toml", ...env });
  }

  /** Starts `gitaly serve` with the configuration file. */
  start(host: Host, args = "", env: Env = {}): HostProcess {
    const node = host.start(`exec gitaly serve ${args}`, { ...this.env, GITALY_CONFIG_FILE: "gitaly.toml", ...env });
    this.nodes.set(host, node);
    return node;
  }

  /** Starts a node and waits for its banner. */
  async serve(host: Host, args = "", env: Env = {}): Promise<HostProcess> {
    const node = this.start(host, args, env);
    await whenReady(node);
    return node;
  }

  /** Starts the first node, then the others with its name as their join address. */
  async serveAll(options: (host: Host) => { readonly args?: string; readonly env?: Env } = () => ({})): Promise<void> {
    const serve = (host: Host, join: string) => this.serve(host, `${join} ${options(host).args ?? ""}`, options(host).env);
    await serve(this.host(1), "");
    await Promise.all(this.hosts.all.slice(1).map((host) => serve(host, "--join-addr http://gitaly-1.internal")));
  }

  client(host: Host): GitalyClient {
    return new GitalyClient({ addresses: `http://${host.address}:8075`, token: this.token });
  }

  async status(host: Host): ReturnType<GitalyClient["cluster"]["status"]> {
    await using client = this.client(host);
    return await client.cluster.status({}, { signal: AbortSignal.timeout(10_000) });
  }

  /** The failed lines of a node's status, as `NAME: MESSAGE`. */
  async failures(host: Host): Promise<string> {
    const { checks } = await this.status(host);
    return checks.flatMap(({ name, ok, message }) => (ok ? [] : [`${name}: ${message}`])).join("\n");
  }

  /** The number of nodes in the ring that these nodes agree on; 0 if they disagree. */
  async ringSize(hosts: readonly Host[] = this.hosts.all): Promise<number> {
    const all = await Promise.all(hosts.map((host) => this.status(host)));
    return new Set(all.map(({ ringFingerprint }) => ringFingerprint)).size === 1 ? (all[0]?.siteCount ?? 0) : 0;
  }

  async readiness({ address }: Host): Promise<number> {
    return (await fetch(`http://${address}:8076/-/ready`)).status;
  }

  async metrics({ address }: Host): Promise<string> {
    const authorization = `Basic ${Buffer.from(`admin:${this.token}`).toString("base64")}`;
    return await (await fetch(`http://${address}:8076/metrics`, { headers: { authorization } })).text();
  }

  /** Creates repositories until every node of the ring owns one, and returns a path for each owner's name. */
  async repositoryPerOwner(): Promise<ReadonlyMap<string, string>> {
    await using client = this.client(this.host(1));
    const { siteCount } = await this.status(this.host(1));
    const paths = new Map<string, string>();
    for (let i = 0; paths.size < siteCount; i++) {
      const repository = { storageName: "default", relativePath: `r${i}.git` };
      const [{ name = "" } = {}] = (await client.cluster.route({ repository })).owners;
      if (paths.has(name)) continue;
      await client.repository.createRepository({ repository }, { metadata: { "gitaly-redirect-hops": "2" } });
      paths.set(name, repository.relativePath);
    }
    return paths;
  }

  /** Stock git on `from` pushes a new commit to each repository through the node on `from`, and clones it through the one on `to`. */
  async pushAndClone(paths: Iterable<string>, from: Host, to: Host): Promise<void> {
    const branch = uniqueName();
    const url = ({ address }: Host) => `http://admin:${this.token}@${address}:8076/$path`;
    await from.must(`git init -q ${branch}; cd ${branch}
      git -c user.name=a -c user.email=a@example.com commit -q --allow-empty -m ${branch}
      for path in ${[...paths].join(" ")}; do
        timeout 30 git push -q ${url(from)} HEAD:refs/heads/${branch}
        timeout 30 git clone -q -b ${branch} ${url(to)} $path
        test $(git -C $path rev-parse HEAD) = $(git rev-parse HEAD)
      done`);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.hosts[Symbol.asyncDispose]();
    await Promise.all([this.store, this.database].map((front) => front[Symbol.asyncDispose]()));
  }
}

/** Waits for the banner of `gitaly serve`. */
export async function whenReady(node: HostProcess): Promise<void> {
  const hasEnded = () => node.child.exitCode !== null || node.child.signalCode !== null;
  await until("the node is ready", () => node.output.includes("Ctrl-C") || hasEnded(), 90_000);
  if (hasEnded()) throw new Error(`gitaly serve ended: ${node.output}`);
}
