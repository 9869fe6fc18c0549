import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/GetConfig";

onEachKindOfNode((node) => {
  test("git reads the object format from the configuration", async () => {
    await using work = await TempRepo.create();
    const repository = await node.create({ objectFormat: "OBJECT_FORMAT_SHA256" });
    const messages = await node.messages(method, { repository });
    await writeFile(join(work.dir, "config"), Buffer.concat(messages.map(({ data }) => data)));
    const entries = (await work.git("config", "--file=config", "--list")).split("\n");
    expect(entries).toEqual(expect.arrayContaining(["core.bare=true", "core.repositoryformatversion=1", "extensions.objectformat=sha256"]));
    expect((await node.failure(method, { repository: { ...repository, relativePath: "none.git" } })).code).toBe(status.NOT_FOUND);
  });
});
