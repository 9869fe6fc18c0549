import { rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { smallDisk, smallDiskMissing } from "../../support/base/small-disk.ts";
import { git } from "../../support/git/stock-git.ts";
import { ask } from "../../support/http/http-ask.ts";
import { peerSuite } from "../../support/project/peer-suite.ts";
import { ServerFixture, type ServerNode } from "../../support/server/server-fixture.ts";

const { missing } = peerSuite("a small disk for the cache", smallDiskMissing());
const mib = 1024 ** 2;
/** The longest time between two checks of the cache. */
const checkMs = 4400;

const readiness = (node: ServerNode) => ask(Number(node.server.info.http.split(":").at(-1)), "/-/ready");

async function weights(client: GitalyClient): Promise<Record<string, number>> {
  const { members } = await client.cluster.listMembers({});
  return Object.fromEntries(members.map(({ name, weight }) => [name, weight]));
}

test.skipIf(missing !== undefined)(
  "a node whose cache disk is full leaves the ring and reports the reason, other nodes serve its repositories, and it returns when there is room",
  async () => {
    await using disk = await smallDisk(160 * mib);
    await using nodes = await ServerFixture.open();
    const clock = new SimClock();
    const one = await nodes.start("n1", { "node-name": "n1" }, { clock });
    await one.server.whenReady(neverAborted);
    const join2 = { "node-name": "n2", "join-addr": [`http://${one.server.info.grpc}`] };
    const two = await nodes.start("n2", join2, {
      clock,
      env: { GITALY_CACHE_DIR: join(disk.path, "cache"), GITALY_CACHE_MIN_FREE_BYTES: "20MiB" },
    });
    await two.server.whenReady(neverAborted);
    await using client = new GitalyClient({ addresses: two.server.info.grpc });
    await two.advance(1000);
    expect(await weights(client)).toEqual({ n1: 1, n2: 1 });
    expect((await readiness(two)).status).toBe(200);

    // Another program fills the disk.
    const filler = join(disk.path, "filler");
    writeFileSync(filler, Buffer.alloc(145 * mib));
    // After the check, the node needs a fresh response from its peer.
    await two.advance(checkMs + 5000);
    expect(await weights(client)).toEqual({ n1: 1, n2: 0 });
    expect(await readiness(two)).toMatchObject({ status: 503, body: expect.stringContaining("the cache's disk has room for 0 MiB") });
    const { checks, siteCount } = await client.cluster.status({});
    expect(siteCount).toBe(1);
    expect(checks).toContainEqual({ name: "cache", ok: false, message: expect.stringContaining("cache.min_free_bytes") });
    const work = join(nodes.root, "work");
    await git("init", "-q", "-b", "main", work);
    await git("-C", work, "commit", "-q", "--allow-empty", "-m", "one");
    for (let i = 0; i < 4; i++) {
      await client.repository.createRepository({ repository: { storageName: "default", relativePath: `${i}.git` } });
      const url = `http://${two.server.info.http}/${i}.git`;
      await git("-C", work, "push", "-q", url, "main");
      await git("clone", "-q", url, join(nodes.root, `clone-${i}`));
    }

    rmSync(filler);
    // It must be healthy for ten seconds first.
    await two.advance(9000);
    expect(await weights(client)).toEqual({ n1: 1, n2: 0 });
    await two.advance(checkMs + 3000);
    expect(await weights(client)).toEqual({ n1: 1, n2: 1 });
    expect((await readiness(two)).status).toBe(200);
  },
);

test.skipIf(missing !== undefined)(
  "a node on a disk that is too small for a cache starts, and is not ready until the disk grows",
  async () => {
    await using disk = await smallDisk(20 * mib);
    await using nodes = await ServerFixture.open();
    const node = await nodes.start("n1", {}, { env: { GITALY_CACHE_DIR: join(disk.path, "cache") } });
    await node.server.whenReady(neverAborted);
    expect(await readiness(node)).toMatchObject({ status: 503, body: expect.stringContaining("has room for 18 MiB") });
    expect(node.log).toContainEqual(expect.stringContaining("cache.min_free_bytes is larger than the whole disk"));
    // No other node could serve the repositories that fit, so this one still does.
    await using client = new GitalyClient({ addresses: node.server.info.grpc });
    await client.repository.createRepository({ repository: { storageName: "default", relativePath: "small.git" } });
    await git("clone", "-q", `http://${node.server.info.http}/small.git`, join(nodes.root, "clone"));
    disk.resize(300 * mib);
    await node.runTask("cache_check");
    expect((await readiness(node)).status).toBe(200);
  },
);
