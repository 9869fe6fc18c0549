import { randomBytes } from "node:crypto";
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { smallDisk, smallDiskMissing } from "../../support/base/small-disk.ts";
import { until } from "../../support/base/until.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { peerSuite } from "../../support/project/peer-suite.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";

const { missing } = peerSuite("a small disk for the object store", smallDiskMissing());
const mib = 1024 ** 2;

/** A node whose object store is on a disk of its own, with one repository. */
async function setUp() {
  const disk = await smallDisk(8 * mib);
  const nodes = await ServerFixture.open();
  const start = async () => await nodes.start("n1", { "object-storage": `file://${join(disk.path, "objects")}` });
  const node = await start();
  await node.server.whenReady(neverAborted);
  const client = new GitalyClient({ addresses: node.server.info.grpc });
  await client.repository.createRepository({ repository: { storageName: "default", relativePath: "a.git" } });
  const url = `http://${node.server.info.http}/a.git`;
  const work = join(nodes.root, "work");
  await git("init", "-q", "-b", "main", work);
  const push = async (sizeBytes: number) => {
    writeFileSync(join(work, "file"), randomBytes(sizeBytes));
    await git("-C", work, "add", ".");
    await git("-C", work, "commit", "-q", "-m", `${sizeBytes} bytes`);
    return await runGit(["-C", work, "push", "-q", url, "main"]);
  };
  const tip = async (ref = "HEAD") => (await git("-C", work, "rev-parse", ref)).trim();
  expect(await push(1000)).toMatchObject({ code: 0 });
  const troubleOfStore = async () => (await client.cluster.status({})).checks.find(({ name }) => name === "object_storage")?.message;
  return {
    disk,
    node,
    start,
    push,
    tip,
    url,
    troubleOfStore,
    ls: (from = url) => runGit(["ls-remote", from, "refs/heads/main"]),
    [Symbol.asyncDispose]: async () => {
      await client[Symbol.asyncDispose]();
      await nodes[Symbol.asyncDispose]();
      await disk[Symbol.asyncDispose]();
    },
  };
}

test.skipIf(missing !== undefined)(
  "a push to a full disk is refused with the reason and leaves nothing, and works once there is room",
  async () => {
    await using scene = await setUp();
    const before = await scene.tip();
    const refused = await scene.push(10 * mib);
    expect(refused.code).not.toBe(0);
    expect(refused.stderr).toContain("the object store's disk is full");
    expect((await scene.ls()).stdout).toContain(before);
    expect(readdirSync(join(scene.disk.path, "objects", ".tmp"))).toEqual([]);
    scene.disk.resize(64 * mib);
    expect(await scene.push(1000)).toMatchObject({ code: 0 });
    expect((await scene.ls()).stdout).toContain(await scene.tip());
  },
);

test.skipIf(missing !== undefined)("a read-only disk serves reads and refuses pushes until it takes writes again", async () => {
  await using scene = await setUp();
  const before = await scene.tip();
  scene.disk.setReadOnly(true);
  const refused = await scene.push(1000);
  expect(refused.code).not.toBe(0);
  expect(refused.stderr).toContain("the object store's disk is read-only");
  expect((await scene.ls()).stdout).toContain(before);
  scene.disk.setReadOnly(false);
  expect(await scene.push(1000)).toMatchObject({ code: 0 });

  const tip = await scene.tip();
  await scene.node.server.drain();
  scene.disk.setReadOnly(true);
  const restarted = await scene.start();
  await restarted.server.whenReady(neverAborted);
  expect((await scene.ls(`http://${restarted.server.info.http}/a.git`)).stdout).toContain(tip);
});

test.skipIf(missing !== undefined)(
  "a disk that is gone is an outage, never an empty store, also for a node that starts meanwhile",
  async () => {
    await using scene = await setUp();
    scene.disk.setMounted(false);
    const failed = await scene.ls();
    expect(failed.code).not.toBe(0);
    expect(failed.stderr).toContain("503");
    expect((await scene.push(1000)).code).not.toBe(0);
    expect(await scene.troubleOfStore()).toContain("is its disk mounted?");
    scene.disk.setMounted(true);
    expect((await scene.ls()).stdout).toContain(await scene.tip("HEAD~"));

    const { clusterId } = scene.node.server.info;
    await scene.node.server.drain();
    scene.disk.setMounted(false);
    const restarted = await scene.start();
    await until("the node says what it waits for", () => restarted.log.some((line) => line.includes("is its disk mounted?")));
    expect(readdirSync(scene.disk.path)).toEqual([]);
    scene.disk.setMounted(true);
    await restarted.server.whenReady(neverAborted);
    expect(restarted.server.info.clusterId).toBe(clusterId);
    expect((await scene.ls(`http://${restarted.server.info.http}/a.git`)).stdout).toContain("refs/heads/main");
  },
);
