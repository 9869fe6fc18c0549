import { execFileSync } from "node:child_process";
import { expect, test } from "vitest";
import { maxPushChanges } from "../../../src/git/index.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { startPagesNode } from "../../support/http/pages-node.ts";

test("a bundle may have more refs than one transaction takes", async () => {
  await using work = await TempRepo.create();
  const [first, tip] = [await work.commit("a", "1"), await work.commit("a", "2")];
  const kept = Array.from({ length: maxPushChanges }, (_, i) => `${first} refs/keep-around/${i}\n`).join("");
  const pack = execFileSync("git", ["pack-objects", "-q", "--revs", "--stdout"], { cwd: work.dir, input: `${tip}\n` });
  const bundle = Buffer.concat([Buffer.from(`# v2 git bundle\n${kept}${tip} refs/heads/main\n\n`), pack]);
  const parts = Array.from({ length: Math.ceil(bundle.length / 1e6) }, (_, i) => ({ data: bundle.subarray(i * 1e6, (i + 1) * 1e6) }));
  await using started = await startPagesNode();
  const node = new GitalyCaller(started.addresses);
  const repository = await node.create();
  await node.call("gitaly.RepositoryService/FetchBundle", [{ repository }, ...parts]);
  const idOf = async (name: string) =>
    (await node.call("gitaly.CommitService/FindCommit", { repository, revision: Buffer.from(name) })).commit?.id;
  expect([await idOf("refs/keep-around/0"), await idOf("main")]).toEqual([first, tip]);
});
