// Loads every entry point with require(), and uses the load balancer as a pool. Arguments: an empty directory, the URL of a database.
import type { QueryResult, TransactionHandle } from "gitaly-gossip/db";

const assert: typeof import("node:assert/strict") = require("node:assert/strict");
const server: typeof import("gitaly-gossip") = require("gitaly-gossip");
const client: typeof import("gitaly-gossip/client") = require("gitaly-gossip/client");
const db: typeof import("gitaly-gossip/db") = require("gitaly-gossip/db");
const gossip: typeof import("gitaly-gossip/gossip") = require("gitaly-gossip/gossip");
const ring: typeof import("gitaly-gossip/ring") = require("gitaly-gossip/ring");

async function main(primary: string): Promise<void> {
  for (const exported of [server.createServer, client.GitalyClient, gossip.createMember, ring.placedOwners]) {
    assert.equal(typeof exported, "function");
  }
  await db.parserLoaded();
  assert.equal(db.classify("select 1").kind, "read");
  const followsLateWork: boolean = db.defaultLoadBalancerOptions.followsLateWork;
  await using lb = await db.createLoadBalancer({ primary, followsLateWork });
  const { fields } = await lb.query({ text: "select 1 as one" });
  assert.deepEqual(
    fields.map(({ name }) => name),
    ["one"],
  );
  const result: QueryResult = await lb.transaction((tx: TransactionHandle) => tx.query("select 1 as one"));
  assert.equal(result.fields.length, 1);
  assert.deepEqual((await db.asPool(lb).query("select 2 as two")).rows, [{ two: 2 }]);
  process.stdout.write("ok\n");
}

void main(process.argv[3] ?? "");
