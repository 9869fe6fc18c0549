import { expect, test } from "vitest";
import { systemClock, systemRandom } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { parsePeerAddress } from "../../../src/cluster/index.ts";
import type { RunningNode } from "../../../src/server/running-node.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { until } from "../../support/base/until.ts";
import { SimNetwork } from "../../support/gossip/sim-network.ts";
import { reserveAddress } from "../../support/network/reserved-port.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

const clientOf = ({ server }: ServerNode) => new GitalyClient({ addresses: server.info.grpc });

const workOf = ({ server }: ServerNode) => [...new Set((server as RunningNode).tasks.all.map(({ name }) => name))].sort();

const names = (text: string) => text.trim().split(/\s+/);

test("status names a task that keeps failing until it works again, and the node stays ready", async () => {
  await using nodes = await ServerFixture.open();
  const clock = new SimClock();
  let isDenied = true;
  const removeStaleUploads = async () => (isDenied ? Promise.reject(new Error("AccessDenied")) : 0);
  const objectStore = Object.assign(new MemoryObjectStore({ now: () => clock.now() }), { removeStaleUploads });
  const node = await nodes.start("a", {}, { clock, objectStore });
  await using client = clientOf(node);
  const check = async () => (await client.cluster.status({})).checks.find(({ name }) => name === "background_tasks");
  const lastSuccess = async () => Number(/_last_success_timestamp_seconds{task="stale_uploads"} (.*)/.exec(await node.metrics())?.[1]);

  await node.advance(11_000);
  await expect(node.runTask("stale_uploads")).rejects.toThrow();
  expect((await check())?.message ?? "").not.toContain("stale_uploads");
  await expect(node.runTask("stale_uploads")).rejects.toThrow();
  expect(await check()).toMatchObject({ ok: false, message: expect.stringMatching(/stale_uploads has failed 3 times in a row: \w+/) });
  expect(await lastSuccess()).toBe(0);
  expect(await client.server.readinessCheck({})).toMatchObject({ Result: "okResponse" });

  isDenied = false;
  await node.runTask("stale_uploads");
  expect((await check())?.message ?? "").not.toContain("stale_uploads");
  expect(await lastSuccess()).toBe(clock.now() / 1000);
});

test("all background work of a node in a cluster is monitored", async () => {
  await using nodes = await ServerFixture.open();
  const node = await nodes.start("a", {}, { objectStore: new MemoryObjectStore() });
  await node.idle();
  expect(workOf(node)).toEqual(
    names(`
      address_record address_watch
      cache_check cache_download cache_fill cache_oversize cache_stamp cache_trash cache_verification cat_file_exit
      catalog_reconciliation catalog_update catalog_writer change_mark compaction database_announcement database_start
      diff_tree_exit disk_check:data draft_removal expiry fetch_response_write full_pass_reset gained_repositories garbage_collection
      hook_copy_removal hook_delivery hot_repositories hot_repository_prefetch join last_commits_search lease_record lease_renewal
      lease_revocation lfs_upload load_sample local_checks member_poll membership_log move_watch peer_check peer_list peer_monitor peer_search ring_defaults
      stale_uploads standby_notification store_access_check store_check store_fault_confirmation store_outage_ping store_recovery stored_hooks_check
      use_log warm_up withdrawal write_cleanup write_fence
    `),
  );
});

test("all background work of a standalone node is monitored", async () => {
  await using nodes = await ServerFixture.open();
  const node = await nodes.start("a", {}, { toml: `[[storage]]\nname = "default"\npath = "${nodes.root}"\n` });
  await node.idle();
  expect(workOf(node)).toEqual(
    names(`
      cat_file_exit diff_tree_exit disk_check:data disk_check:storage:default draft_removal hook_delivery hook_outbox
      last_commits_search lfs_upload local_checks member_poll repository_deletion storage_check storage_sweep
    `),
  );
});

test("nodes form a cluster on a store and a gossip network in memory", async () => {
  await using nodes = await ServerFixture.open();
  const network = new SimNetwork(systemClock, systemRandom);
  const objectStore = new MemoryObjectStore();
  const options = { objectStore, gossipTransport: network.factory("127.0.0.1") };
  const [first, second] = [await reserveAddress(), await reserveAddress()];
  const a = await nodes.start("a", { "gossip-addr": first }, options);
  await a.idle();
  const flags = { "join-addr": [`http://${a.server.info.grpc}`], "gossip-addr": second };
  const b = await nodes.start("b", flags, options);
  await nodes.idle();
  await using client = clientOf(a);
  await until("both nodes are in the ring", async () => (await client.cluster.status({})).siteCount === 2);
  expect(b.server.info.clusterId).toBe(a.server.info.clusterId);
  expect(network.transport(parsePeerAddress(second))?.dials).toBeGreaterThan(0);
});
