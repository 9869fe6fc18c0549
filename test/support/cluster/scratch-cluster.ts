import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../base/until.ts";
import { nodeCommandJson } from "../cli/node-command.ts";
import { isReserved } from "../network/reserved-port.ts";
import { type GitalyProcess, type ReadyFacts, removeDataDirs, startGitaly } from "../server/gitaly-process.ts";

export interface ClusterNode extends GitalyProcess {
  readonly facts: ReadyFacts;
}

/** Real nodes on this machine, each with a directory below one root. Disposing it kills them and removes the root. */
export class ScratchCluster implements AsyncDisposable {
  readonly root: string = mkdtempSync(join(tmpdir(), "cluster-"));
  readonly nodes: ClusterNode[] = [];
  /** For all nodes and commands. */
  readonly env: Readonly<Record<string, string>>;

  constructor(env: Readonly<Record<string, string>> = {}) {
    this.env = env;
  }

  /** Starts a node. The first one founds the cluster and the others join it, unless `args` differ. */
  async start(name: string, args: readonly string[] = [], env: Readonly<Record<string, string>> = {}): Promise<ClusterNode> {
    const founder = this.nodes[0];
    const join = founder && !args.includes("--join-addr") ? ["--join-addr", `http://${founder.facts.grpc}`] : [];
    return this.adopt(startGitaly(`${this.root}/${name}`, [...join, ...args], { ...this.env, ...env }));
  }

  /** Waits until a started process is ready, and adds it to the nodes. */
  async adopt(process: GitalyProcess): Promise<ClusterNode> {
    const node = { ...process, facts: await process.ready() };
    this.nodes.push(node);
    return node;
  }

  /**
   * Stops a node, by default as its operator does, and starts it again at the same addresses, which must come from `reserveListeners`.
   * Throws unless it ends as it should.
   */
  async restart(i: number, env: Readonly<Record<string, string>> = {}, signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<void> {
    const node = this.nodes[i] as ClusterNode;
    const { facts, dataDir, stop } = node;
    if (![facts.grpc, facts.http, facts.gossip].every((address) => isReserved(address)))
      throw new Error(`${facts.node} has no reserved ports, so another process could take them during a restart`);
    const end = await stop(signal);
    if (end !== (signal === "SIGTERM" ? 0 : signal)) throw new Error(`${facts.node} ended with ${end}`);
    const peer = this.nodes.find(({ child }) => child.exitCode === null && child.signalCode === null) ?? node;
    const ports = ["--listen-addr", facts.grpc, "--http-addr", facts.http, "--gossip-addr", facts.gossip];
    const process = startGitaly(dataDir, [...ports, "--join-addr", `http://${peer.facts.grpc}`], { ...this.env, ...env });
    this.nodes[i] = { ...process, facts: await process.ready() };
  }

  /** Runs a command against `node`, in this process. */
  json<T>(node: ClusterNode, ...args: string[]): Promise<T> {
    return nodeCommandJson(node.facts.grpc, args, this.env);
  }

  /** Waits until each of `nodes` sees all of them as ready. Membership spreads in the background. */
  async settled(nodes: readonly ClusterNode[] = this.nodes): Promise<void> {
    const token = this.env["GITALY_AUTH_TOKEN"];
    const viewOf = async ({ facts }: ClusterNode) => {
      await using client = new GitalyClient({ addresses: facts.grpc, ...(token !== undefined && { token }) });
      return (await client.cluster.listMembers({})).members;
    };
    let views: Awaited<ReturnType<typeof viewOf>>[] = [];
    const isSettled = async () => {
      views = await Promise.all(nodes.map(viewOf));
      return views.every((members) => members.filter(({ status }) => status === "ready").length === nodes.length);
    };
    const statuses = () => views.map((members) => members.map(({ name, status }) => `${name} ${status}`));
    await until(`each node sees ${nodes.length} ready members`, isSettled, 120_000, statuses);
  }

  /** The owner of a repository according to the node `asked`. */
  async owner(path: string, asked: ClusterNode): Promise<ClusterNode | undefined> {
    const { owners } = await this.json<{ owners: { name: string }[] }>(asked, "route", path);
    return this.nodes.find(({ facts }) => facts.node === owners[0]?.name);
  }

  url(node: ClusterNode, path: string): string {
    return `http://${node.facts.http}/${path}`;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.nodes.map((node) => node[Symbol.asyncDispose]()));
    await removeDataDirs(this.root);
  }
}
