// Tests single gossip paths, and uses the load balancer's newer options. Arguments: an empty directory, the URL of a database.
import assert from "node:assert/strict";
import { createLoadBalancer } from "gitaly-gossip/db";
import { createMember, type LocalMember, type PingOptions } from "gitaly-gossip/gossip";

const signal = AbortSignal.timeout(60_000);
await using first: LocalMember = await createMember({ name: "first", bindHost: "127.0.0.1", bindPort: 0 });
await using second: LocalMember = await createMember({ name: "second", bindHost: "127.0.0.1", bindPort: 0 });
for (const reliable of [true, false]) {
  const options: PingOptions = { name: "first", reliable, signal };
  assert.equal(await second.ping(first.address, options), true);
}
await second.pushPull(first.address, signal);
assert.deepEqual(
  second
    .members()
    .map(({ name }) => name)
    .sort(),
  ["first", "second"],
);
assert.throws(() => second.setAdvertiseHost("no address"), { code: "invalid_argument" });

const [, primary = ""] = process.argv.slice(2);
await using lb = await createLoadBalancer({ primary, statementTimeoutMs: 0 });
lb.switches.set("forceReleaseHosts", true);
assert.deepEqual((await lb.query("select current_setting('statement_timeout') as timeout")).rows, [{ timeout: "0" }]);
process.stdout.write("ok\n");
