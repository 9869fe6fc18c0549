import type { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../base/until.ts";

/** Has the node that gets a call serve it. */
export const here = { metadata: { "gitaly-redirect-hops": "2" } };

/** A repository whose HEAD is written through one node and read through another. */
export class LeasedRepository {
  readonly repository: { readonly storageName: string; readonly relativePath: string };
  /** The last branch that a write was acknowledged for. */
  head = "";
  #writes = 0;

  constructor(relativePath: string) {
    this.repository = { storageName: "default", relativePath };
  }

  async create(node: GitalyClient): Promise<void> {
    await node.repository.createRepository({ repository: this.repository }, here);
    await this.write(node);
  }

  async write(node: GitalyClient): Promise<void> {
    const branch = `b${++this.#writes}`;
    await node.cluster.setDefaultBranch({ repository: this.repository, defaultBranch: Buffer.from(branch) }, here);
    this.head = `refs/heads/${branch}`;
  }

  async read(node: GitalyClient): Promise<string> {
    return (await node.ref.findDefaultBranchName({ repository: this.repository, headOnly: true }, here)).name.toString();
  }

  /** Reads until the node serves the repository under its lease. */
  async untilLeased(node: GitalyClient): Promise<void> {
    const { hits } = await leaseStatus(node);
    const isLeased = async () => {
      await this.read(node);
      return (await leaseStatus(node)).hits > hits;
    };
    await until("the repository is served under a lease", isLeased, 90_000);
  }
}

/** What `gitaly status` says about a node's read lease. */
export async function leaseStatus(node: GitalyClient) {
  const { message = "" } = (await node.cluster.status({})).checks.find(({ name }) => name === "read_leases") ?? {};
  const count = (pattern: RegExp) => Number(pattern.exec(message)?.[1] ?? 0);
  return { state: message.split(";")[0], hits: count(/(\d+) hits/), revocationsSent: count(/revocations: (\d+) sent/) };
}
