import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.CommitService/ListAllCommits";

onEachKindOfNode((node) => {
  test("all commits by their ids, in pages, also those that no branch reaches any more", async () => {
    await using work = await TempRepo.create();
    for (const content of ["1", "2", "3", "4"]) await work.commit("a", content);
    await work.git("tag", "-a", "-m", "Tag", "v1");
    const repository = await node.publish(work);
    const all = (await work.git("rev-list", "--all")).split("\n").sort();
    await work.git("push", "-q", node.urlOf(repository), "+main~2:refs/heads/main", ":refs/tags/v1");
    const list = async (paginationParams?: object): Promise<string[]> =>
      (await node.messages(method, { repository, paginationParams })).flatMap(({ commits }) => commits.map(({ id }: Message) => id));
    expect(await list()).toEqual(all);
    expect(await list({ limit: 2 })).toEqual(all.slice(0, 2));
    expect(await list({ pageToken: all[1], limit: 1 })).toEqual(all.slice(2, 3));
    expect(await node.messages(method, { repository: await node.create() })).toEqual([]);
    expect(await node.failure(method, {})).toMatchObject({ code: status.INVALID_ARGUMENT, message: "repository not set" });
  });
});
