import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { GitalyClient } from "../../../src/client/index.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { git, runGit } from "../../support/git/stock-git.ts";
import { ServerFixture } from "../../support/server/server-fixture.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { type S3Fault, startS3Front } from "../../support/storage/s3-front.ts";

const faults: readonly S3Fault[] = [
  "error500",
  "error503",
  "error409",
  "error500AfterCommit",
  "lostReply",
  "reset",
  "shortBody",
  "expiredToken",
];

test("every push that stock git calls successful is in a later clone, although every fifth request to the store fails in some way", async () => {
  const random = simRandom(7);
  const seen = new Set<S3Fault>();
  let failing = false;
  const fault = () => {
    if (!failing || random.float() >= 0.2) return undefined;
    const next = faults[random.int(faults.length)] as S3Fault;
    seen.add(next);
    return next;
  };
  await using front = await startS3Front({ store: new MemoryObjectStore(), fault });
  await using nodes = await ServerFixture.open();
  const { server } = await nodes.start("n1", {}, { env: { GITALY_OBJECT_STORAGE_URL: front.url } });
  await server.whenReady(neverAborted);
  await using client = new GitalyClient({ addresses: server.info.grpc });
  await client.repository.createRepository({ repository: { storageName: "default", relativePath: "a.git" } });
  const url = `http://${server.info.http}/a.git`;
  failing = true;
  const pushed = await Promise.all(
    Array.from({ length: 4 }, async (_, writer) => {
      const work = join(nodes.root, `work-${writer}`);
      await git("init", "-q", "-b", `b${writer}`, work);
      let tip = "";
      // Batches make the number of requests vary.
      for (let i = 0; i < 8 || (i < 40 && seen.size < faults.length); i++) {
        await git("-C", work, "commit", "-q", "--allow-empty", "-m", `${writer}.${i}`);
        const { code } = await runGit(["-C", work, "push", "-q", url, `b${writer}`]);
        if (code === 0) tip = (await git("-C", work, "rev-parse", "HEAD")).trim();
      }
      return { work, tip };
    }),
  );
  failing = false;
  expect(seen.size).toBe(faults.length);
  const clone = join(nodes.root, "clone");
  await git("clone", "-q", "--mirror", url, clone);
  await git("-C", clone, "fsck", "--full", "--strict");
  for (const [writer, { tip }] of pushed.entries()) {
    expect(tip).not.toBe("");
    // A push whose outcome git does not know may have been applied as well.
    await git("-C", clone, "merge-base", "--is-ancestor", tip, `b${writer}`);
  }
});
