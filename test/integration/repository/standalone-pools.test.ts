import { rm, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { git } from "../../support/git/stock-git.ts";
import { TempRepo } from "../../support/git/temp-repo.ts";
import { GitalyCaller } from "../../support/grpc/gitaly-scene.ts";
import { poolCalls } from "../../support/grpc/object-pools.ts";
import { startPagesNode } from "../../support/http/pages-node.ts";

test("deleting a broken pool does not harm a member that names it through a symbolic link", async () => {
  await using started = await startPagesNode("plain disk");
  const node = new GitalyCaller(started.addresses);
  const { call, pooled } = poolCalls(node);
  await using work = await TempRepo.create();
  await work.commit("a", "1");
  const repository = await node.publish(work);
  const objectPool = await pooled(repository);
  await node.call("gitaly.RepositoryService/OptimizeRepository", { repository, strategy: "STRATEGY_EAGER" });
  const [member, pool] = [join(started.storageDir, repository.relativePath), join(started.storageDir, objectPool.repository.relativePath)];
  await symlink(pool, join(work.dir, "link"));
  await writeFile(join(member, "objects/info/alternates"), join(work.dir, "link/objects"));
  await rm(join(pool, "refs"), { recursive: true });
  await call("DeleteObjectPool", { objectPool });
  expect((await git("-C", member, "show", "main:a")).trim()).toBe("1");
});
