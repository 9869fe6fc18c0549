// Uses the libraries, and builds values of their types. Arguments: an empty directory, the URL of a database.
import assert from "node:assert/strict";
import type { GitalyServer } from "gitaly-gossip";
import type { ClientDeps, ClientOptions } from "gitaly-gossip/client";
import {
  classify,
  createLoadBalancer,
  defaultLoadBalancerOptions,
  type LoadBalancerOptions,
  type QueryResult,
  type TransactionHandle,
} from "gitaly-gossip/db";
import { createMember } from "gitaly-gossip/gossip";
import { Ring, ringHashVersion } from "gitaly-gossip/ring";

assert.deepEqual(classify("select 1"), { kind: "read", reasons: [] });
assert.equal(classify("delete from t").kind, "write");

const [, primary = ""] = process.argv.slice(2);
const options: LoadBalancerOptions = { ...defaultLoadBalancerOptions, primary };
await using lb = await createLoadBalancer(options);
const one = async (tx: TransactionHandle) => (await tx.query<{ one: number }>("select 1 as one")).rows;
assert.deepEqual(await lb.transaction(one), [{ one: 1 }]);

const empty: QueryResult<never> = { rows: [], rowCount: 0, command: "SELECT" };
assert.deepEqual(await one({ query: async (_text: string) => empty }), []);

assert.equal(ringHashVersion, 1);
const ring = new Ring(["a", "b", "c"].map((name) => ({ name, weight: 1 })));
assert.deepEqual(
  ring.owners("group/project.git", 3).map(({ name }) => name),
  ["c", "b", "a"],
);

await using first = await createMember({ name: "first", bindHost: "127.0.0.1", bindPort: 0 });
await using second = await createMember({ name: "second", bindHost: "127.0.0.1", bindPort: 0 });
assert.equal(await second.join([first.address], AbortSignal.timeout(30_000)), 1);

// These only have to compile.
export const clientDeps = (clock: ClientDeps["clock"], random: ClientDeps["random"]): ClientDeps => ({ clock, random });
export const clientOptions: ClientOptions = {
  addresses: "127.0.0.1",
  deadlineMs: 1000,
  streamDeadlineMs: 1000,
  connectTimeoutMs: 1000,
  answerTimeoutMs: 1000,
  maxHops: 5,
  maxRememberedRepositories: 10,
  maxConnections: 10,
  windowBytes: 65_536,
  maxReceiveBytes: 65_536,
  keepaliveMs: 20_000,
};
const done = async () => {};
export const serverDouble: GitalyServer = {
  info: { node: "a", pid: 1, version: "0.1.0", dataDir: "", grpc: "", http: "", gossip: "", clusterId: "" },
  whenReady: done,
  waitingFor: () => "",
  drain: done,
  destroy: done,
  closed: done(),
  [Symbol.asyncDispose]: done,
};
process.stdout.write("ok\n");
