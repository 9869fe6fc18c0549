import { afterAll, beforeAll, expect, test } from "vitest";
import type { GitalyClient } from "../../src/client/index.ts";
import { nodeClient } from "../support/client/node-client.ts";
import { LeasedRepository, leaseStatus } from "../support/cluster/leased-repository.ts";
import { type ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { git } from "../support/git/stock-git.ts";
import { workTree } from "../support/releases/scenario.ts";
import { gitaly } from "../support/server/gitaly-process.ts";
import { MemoryObjectStore } from "../support/storage/memory-object-store.ts";
import { type S3Front, startS3Front } from "../support/storage/s3-front.ts";

const store = new MemoryObjectStore();
let front: S3Front;
let cluster: ScratchCluster;
let node: ClusterNode;
let client: GitalyClient;

beforeAll(async () => {
  front = await startS3Front({ store });
  cluster = new ScratchCluster({ GITALY_OBJECT_STORAGE_URL: front.url, GITALY_CLUSTER_REPLICAS: "3" });
  node = await cluster.start("a");
  client = nodeClient(node.facts.grpc);
});

afterAll(async () => {
  await client.close();
  await cluster[Symbol.asyncDispose]();
  await front[Symbol.asyncDispose]();
});

/** The requests for a repository's records that `work` causes. */
async function slotRequestsOf({ repository }: LeasedRepository, work: () => Promise<unknown>): Promise<string> {
  const from = store.requests.length;
  await work();
  const own = store.requests.slice(from).filter(({ key }) => key.includes(`repos/p.${repository.relativePath}/`));
  return own.map(({ op }) => op).join(" ");
}

test("a holder's reads cost no request, and its writes no probe; a write that commits nothing probes the store", async () => {
  const held = new LeasedRepository("counted");
  const { repository } = held;
  await held.create(client);
  await held.untilLeased(client);
  const dir = await workTree(`${cluster.root}/work`);

  const url = cluster.url(node, "counted");
  expect(await slotRequestsOf(held, () => git("-C", dir, "push", "-q", url, "HEAD:refs/heads/main"))).toBe("create");
  const revision = Buffer.from("refs/heads/main");
  const page = async () => {
    for (let i = 0; i < 30; i++) await client.commit.findCommit({ repository, revision });
    await git("ls-remote", url);
  };
  expect(await slotRequestsOf(held, page)).toBe("");
  const writeRef = (to: Buffer) => client.repository.writeRef({ repository, ref: Buffer.from("refs/heads/other"), revision: to });
  const absent = Buffer.from("0".repeat(40));
  expect(await slotRequestsOf(held, () => writeRef(absent))).toBe("get");
  expect(await slotRequestsOf(held, () => expect(writeRef(Buffer.from("none"))).rejects.toMatchObject({ code: "not_found" }))).toBe("get");
  const refusedPush = () => expect(git("-C", dir, "push", url, "HEAD:refs/pull")).rejects.toThrow("remote rejected");
  expect(await slotRequestsOf(held, refusedPush)).toBe("get");
  expect(await slotRequestsOf(held, () => writeRef(revision))).toBe("create");
});

test("a lease record is hidden from the history and is no change, and a drain costs no revocation", async () => {
  const held = new LeasedRepository("shared");
  await held.create(client);
  const other = await cluster.start("b");
  await cluster.settled();
  await using second = nodeClient(other.facts.grpc);
  const info = () => cluster.json<{ generation: number; updated_at: string }>(node, "repo", "info", "shared");
  const before = await info();
  await held.untilLeased(second);
  expect(await info()).toEqual({ ...before, generation: 3 });
  const history = await cluster.json<{ kind: string }[]>(node, "repo", "history", "shared");
  expect(history.map(({ kind }) => kind)).toEqual(["set HEAD", "create"]);

  await held.write(client);
  expect(await held.read(second)).toBe(held.head);
  const { stdout } = await gitaly(["status", "--addr", `http://${other.facts.grpc}`]);
  expect(stdout).toMatch(
    /^ok {4}read_leases: on; reads: \d+ hits, \d+ misses; recalls: 1 sent \(0 unconfirmed\), 1 received; revocations: 0 sent, 0 received$/m,
  );

  expect(await other.stop()).toBe(0);
  await held.write(client);
  expect((await leaseStatus(client)).revocationsSent).toBe(0);
});

test("with storage.read_leases off, a node probes for every read, and still recalls the holders", async () => {
  const held = new LeasedRepository("off");
  await held.create(client);
  const other = await cluster.start("c", [], { GITALY_STORAGE_READ_LEASES: "false" });
  await cluster.settled([node, other]);
  await using second = nodeClient(other.facts.grpc);
  await held.read(second);
  const reads = async () => {
    for (let i = 0; i < 20; i++) await held.read(second);
  };
  expect((await slotRequestsOf(held, reads)).replaceAll("get", "").trim()).toBe("");
  expect(await slotRequestsOf(held, () => held.read(second))).toBe("get");
  await held.untilLeased(client);
  await held.write(second);
  expect(await held.read(client)).toBe(held.head);
  expect(await leaseStatus(second)).toEqual({ state: "off", hits: 0, revocationsSent: 0 });
});
