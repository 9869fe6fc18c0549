import { randomBytes } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { systemClock, systemRandom } from "../../src/base/index.ts";
import { openObjectStore } from "../../src/objectstore/index.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { askForPacks } from "../support/git/uri-clone.ts";
import { gitaly, withoutDatabase } from "../support/server/gitaly-process.ts";
import { type RadosGateway, radosgwMissing, startRadosgw } from "../support/storage/radosgw.ts";

// Real signatures. storage-radosgw.test.ts fails where the server is required and absent.
describe.skipIf(radosgwMissing() !== undefined)("clones that Ceph's S3 server serves", () => {
  const cluster = new ScratchCluster(withoutDatabase);
  const source = join(cluster.root, "source");
  let rados: RadosGateway;
  /** Another name for the same server, as clients may have one. */
  let publicUrl: string;
  let url: string;
  let http: string;

  beforeAll(async () => {
    rados = await startRadosgw();
    publicUrl = rados.endpoint.replace("127.0.0.1", "localhost");
    const node = await cluster.start("n1", [], { GITALY_OBJECT_STORAGE_URL: rados.url, GITALY_OBJECT_STORAGE_PUBLIC_URL: publicUrl });
    http = node.facts.http;
    url = cluster.url(node, "a.git");
    expect((await gitaly(["repo", "create", "a.git", "--addr", `http://${node.facts.grpc}`])).code).toBe(0);
    makeHistory(source, 300);
    await writeFile(join(source, "large"), randomBytes(10_000_000));
    await git("-C", source, "add", "large");
    await git("-C", source, "commit", "-q", "-m", "Add a large file");
    await git("-C", source, "push", "-q", "--mirror", url);
  }, 300_000);
  afterAll(async () => {
    await cluster[Symbol.asyncDispose]();
    await rados?.[Symbol.asyncDispose]();
  }, 60_000);

  const wants = async () => [...new Set((await git("-C", source, "for-each-ref", "--format=%(objectname)")).trim().split("\n"))];
  const sentBytes = async () =>
    Number(/^gitaly_cluster_http_sent_bytes_total (\S+)$/m.exec(await (await fetch(`http://${http}/metrics`)).text())?.[1]);

  test("no pack of a clone with stock git passes through the node", async () => {
    const clone = join(cluster.root, "clone");
    const before = await sentBytes();
    await git("-c", "fetch.uriprotocols=https,http", "clone", "-q", "--mirror", url, clone);
    expect((await sentBytes()) - before).toBeLessThan(20_000);
    await git("-C", clone, "fsck", "--full", "--strict");
    expect(await git("-C", clone, "for-each-ref")).toBe(await git("-C", source, "for-each-ref"));
  });

  test("the server takes a signed URL whole and in parts, and refuses a changed one", async () => {
    const [address = ""] = await askForPacks(url, await wants());
    expect(address.startsWith(`${publicUrl}/`)).toBe(true);
    const whole = await fetch(address, { redirect: "error" });
    const bytes = Buffer.from(await whole.arrayBuffer());
    expect([whole.status, bytes.toString("latin1", 0, 4)]).toEqual([200, "PACK"]);
    const part = await fetch(address, { headers: { Range: "bytes=100-199" } });
    expect([part.status, Buffer.from(await part.arrayBuffer()).equals(bytes.subarray(100, 200))]).toEqual([206, true]);
    const signature = /X-Amz-Signature=(.)/.exec(address)?.[1];
    const changed = address.replace(/X-Amz-Signature=./, `X-Amz-Signature=${signature === "0" ? "1" : "0"}`);
    for (const wrong of [changed, address.replace(/Expires=\d+/, "Expires=99999"), address.replace(/\?.*/, "")]) {
      expect((await fetch(wrong)).status).toBe(403);
    }
  });

  test("the server refuses a URL that has expired", async () => {
    const signedAgo = async (ms: number) => {
      const clock = { ...systemClock, now: () => systemClock.now() - ms };
      await using store = await openObjectStore(rados.url, { clock, random: systemRandom, metrics: noMetrics });
      const key = new URL((await askForPacks(url, await wants()))[0] ?? "").pathname.replace(/^.*\/prefix\//, "");
      return await fetch((await store.direct?.signDownload(key, 3_600_000))?.url ?? "");
    };
    expect((await signedAgo(0)).status).toBe(200);
    expect((await signedAgo(2 * 3_600_000)).status).toBe(403);
  });
});
