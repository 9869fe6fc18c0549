import { randomBytes } from "node:crypto";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const service = "gitaly.RepositoryService";

onEachKindOfNode((node) => {
  test("counts the pushed objects", async () => {
    const empty = await node.call(`${service}/RepositoryInfo`, { repository: await node.create() });
    expect(empty).toMatchObject({ objects: { size: "0", packfileCount: "0" }, alternates: null, isObjectPool: false });
    await using work = await TempRepo.create();
    await work.commit("a", randomBytes(100 * 1024));
    const repository = await node.publish(work);
    const { size, objects, references } = await node.call(`${service}/RepositoryInfo`, { repository });
    expect(Math.floor(objects.recentSize / 1024)).toBe(100);
    expect(objects).toMatchObject({ size: objects.recentSize, staleSize: "0", packfileCount: "1", cruftCount: "0" });
    expect(references.referenceBackend).toBe("REFERENCE_BACKEND_FILES");
    expect(String(Math.floor(size / 1024))).toBe((await node.call(`${service}/RepositorySize`, { repository })).size);
  });

  test("unreachable objects are stale after a full repack", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "1");
    await work.git("checkout", "-q", "-b", "large");
    await work.commit("b", randomBytes(100 * 1024));
    await work.git("checkout", "-q", "main");
    const repository = await node.publish(work);
    await work.git("push", "-q", node.urlOf(repository), ":large");
    await node.call(`${service}/OptimizeRepository`, { repository, strategy: "STRATEGY_EAGER" });
    const { objects } = await node.call(`${service}/RepositoryInfo`, { repository });
    expect([objects.recentSize, objects.staleSize].map((bytes) => Math.floor(bytes / 1024))).toEqual([0, 100]);
  });

  test("fails for a missing repository", async () => {
    const repository = { storageName: "default", relativePath: "none.git" };
    expect((await node.failure(`${service}/RepositoryInfo`, { repository })).code).toBe(status.NOT_FOUND);
  });
});
