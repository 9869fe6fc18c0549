import { status } from "@grpc/grpc-js";
import { expect, test } from "vitest";
import { TempRepo } from "../../../support/git/temp-repo.ts";
import { onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";

const method = "gitaly.RepositoryService/OptimizeRepository";

onEachKindOfNode((node) => {
  test("a repository has the same content afterwards", async () => {
    await using work = await TempRepo.create();
    await work.commit("a", "one");
    const repository = await node.publish(work);
    for (const text of ["two", "three"]) {
      await work.commit("a", text);
      await work.git("push", "-q", node.urlOf(repository), "main");
    }
    for (const strategy of ["STRATEGY_UNSPECIFIED", "STRATEGY_HEURISTICAL", "STRATEGY_EAGER", "STRATEGY_EAGER"]) {
      expect(await node.call(method, { repository, strategy })).toEqual({});
    }
    expect(await node.call(method, { repository: await node.create(), strategy: "STRATEGY_EAGER" })).toEqual({});
    await using clone = await TempRepo.create({ init: false });
    await clone.git("clone", "-q", "--bare", node.urlOf(repository), ".git");
    await clone.git("fsck", "--strict");
    expect(await clone.git("rev-parse", "main")).toBe(await work.git("rev-parse", "main"));
  });

  test("strategies that a node does not have, and unknown repositories, are refused", async () => {
    const repository = await node.create();
    for (const [strategy, code, message] of [
      ["STRATEGY_OFFLOADING", status.UNIMPLEMENTED, "offloading feature not enabled"],
      ["STRATEGY_REHYDRATION", status.INVALID_ARGUMENT, "offloading configuration missing sink URL"],
      [12, status.INVALID_ARGUMENT, "unsupported optimization strategy 12"],
    ]) {
      expect(await node.failure(method, { repository, strategy })).toMatchObject({ code, message });
    }
    const missing = { ...repository, relativePath: "none.git" };
    for (const strategy of ["STRATEGY_HEURISTICAL", "STRATEGY_EAGER"]) {
      expect(await node.failure(method, { repository: missing, strategy })).toMatchObject({ code: status.NOT_FOUND });
    }
  });
});
