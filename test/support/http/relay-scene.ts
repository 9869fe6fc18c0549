import { randomBytes } from "node:crypto";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { encodePkt, flushPkt } from "../../../src/git/protocol/pkt-line.ts";
import { grpcToken } from "../../../src/policy/auth/index.ts";
import { type ClusterNode, ScratchCluster } from "../cluster/scratch-cluster.ts";
import { git } from "../git/stock-git.ts";
import { BackchannelClient } from "../grpc/backchannel-client.ts";
import { TlsFiles } from "../network/tls-files.ts";
import { gitaly, withoutDatabase } from "../server/gitaly-process.ts";

const path = "relayed.git";

/** Three nodes that ask for a password, and a repository that is pushed and cloned through a node that does not own it. */
export class RelayScene implements AsyncDisposable {
  readonly cluster: ScratchCluster;
  readonly owner: ClusterNode;
  /** The node that clients ask. */
  readonly entry: ClusterNode;
  /** The repository on `entry`, without credentials: over TLS if the nodes have it. */
  readonly url: string;
  /** A local repository for `push`. */
  readonly work: string;
  readonly #caPath: string | undefined;

  private constructor(cluster: ScratchCluster, owner: ClusterNode, entry: ClusterNode, caPath: string | undefined) {
    this.cluster = cluster;
    this.owner = owner;
    this.entry = entry;
    this.url = caPath === undefined ? cluster.url(entry, path) : `https://${entry.facts.https}/${path}`;
    this.work = join(cluster.root, "work");
    this.#caPath = caPath;
  }

  /** The password of any user is that of `GitLfsUser`. With `tls`, clients and nodes use it among each other. */
  static async open({ tls = false } = {}): Promise<RelayScene> {
    const cluster = new ScratchCluster({ ...withoutDatabase, GITALY_AUTH_TOKEN: "any", GITALY_ROUTING_UNAWARE_CLIENTS: "relay" });
    const files = tls ? await TlsFiles.create(cluster.root) : undefined;
    const nodes: ClusterNode[] = [];
    for (const name of ["n1", "n2", "n3"]) nodes.push(await cluster.start(name, [], files?.settings));
    await cluster.settled();
    const [first] = nodes as [ClusterNode];
    await gitaly(["repo", "create", path, "--addr", `http://${first.facts.grpc}`], cluster);
    const owner = (await cluster.owner(path, first)) ?? first;
    const entry = nodes.find((node) => node !== owner) as ClusterNode;
    const scene = new RelayScene(cluster, owner, entry, files?.options.caPath);
    await git("init", "--quiet", "--object-format=sha1", "--initial-branch=main", scene.work);
    return scene;
  }

  /** Commits new data and pushes it. */
  async push(mb: number): Promise<void> {
    for (let i = 0; i < 4; i++) writeFileSync(join(this.work, `file-${i}`), randomBytes(mb * 250_000));
    await this.#git("-C", this.work, "add", ".");
    await this.#git("-C", this.work, "commit", "--quiet", "--message", `${mb} MB`);
    await this.#git("-C", this.work, "push", "--quiet", this.url, "main");
  }

  /** Clones the last commit to a new directory. */
  async clone(name: string): Promise<string> {
    const dir = join(this.cluster.root, name);
    await this.#git("clone", "--quiet", "--bare", "--depth=1", this.url, dir);
    return dir;
  }

  /** Fetches the last commit as Workhorse does: over gRPC with a sidechannel, and without following redirects. */
  async cloneOverGrpc(): Promise<void> {
    const tip = (await git("-C", this.work, "rev-parse", "main")).trim();
    const request = `${Buffer.concat([encodePkt(`want ${tip} side-band-64k\n`), encodePkt("deepen 1\n"), flushPkt, encodePkt("done\n")])}`;
    await using client = await BackchannelClient.connect(Number(this.entry.facts.grpc.split(":").at(-1)));
    const { code, message, said } = await client.talk(
      "gitaly.SmartHTTPService/PostUploadPackWithSidechannel",
      { repository: { storageName: "default", relativePath: path } },
      request,
      { authorization: grpcToken("any", Date.now()) },
    );
    if (code !== 0 || !said.includes("PACK")) throw new Error(`the clone over gRPC failed: ${message}`);
  }

  /** Git as a user without time to spend on compression. */
  #git(...args: string[]): Promise<string> {
    const helper = "credential.helper=!printf 'username=ada\\npassword=any\\n' #";
    const trust = this.#caPath === undefined ? [] : ["-c", `http.sslCAInfo=${this.#caPath}`];
    return git("-c", helper, ...trust, "-c", "core.compression=0", "-c", "core.bigFileThreshold=1m", ...args);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.cluster[Symbol.asyncDispose]();
  }
}

/** Begins to watch a process. The result tells how many MB it has taken since then, at its peak. Linux only. */
export function watchMemory(pid: number): () => number {
  const kib = (name: string) => Number(new RegExp(`^${name}:\\s+(\\d+) kB$`, "m").exec(readFileSync(`/proc/${pid}/status`, "latin1"))?.[1]);
  // Sets the peak to what the process has now.
  writeFileSync(`/proc/${pid}/clear_refs`, "5");
  const before = kib("VmRSS");
  return () => (kib("VmHWM") - before) / 1000;
}
