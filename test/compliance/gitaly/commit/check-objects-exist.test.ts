import { status } from "@grpc/grpc-js";
import { afterAll, expect, test } from "vitest";
import { type Message, onEachKindOfNode } from "../../../support/grpc/gitaly-scene.ts";
import { PublishedHistory } from "../../../support/grpc/published-history.ts";

const method = "gitaly.CommitService/CheckObjectsExist";

onEachKindOfNode((node) => {
  const history = new PublishedHistory(node);
  afterAll(() => history.remove());

  test("which revisions name an object; all requests are answered in their order", async () => {
    const { repository, commits } = await history.get();
    const known = ["main", "refs/tags/v1", commits.first, "main:dir", "main:new name.txt", "main:dir/a"];
    const unknown = ["none", "0".repeat(40), "main:none", "none:dir", "main:dir\nx"];
    const requests = [
      { repository, revisions: known.map((name) => Buffer.from(name)) },
      { revisions: unknown.map((name) => Buffer.from(name)) },
    ];
    const [{ revisions }] = await node.messages(method, requests);
    expect(revisions.map(({ name, exists }: Message) => [String(name), exists])).toEqual([
      ...known.map((name) => [name, true]),
      ...unknown.map((name) => [name, false]),
    ]);
  });

  test("errors", async () => {
    const { repository } = await history.get();
    const invalid = { code: status.INVALID_ARGUMENT };
    expect(await node.failure(method, [{ revisions: [Buffer.from("main")] }])).toMatchObject({ ...invalid, message: "repository not set" });
    expect(await node.failure(method, [])).toMatchObject({ code: status.INTERNAL, message: "EOF" });
    for (const bad of ["-x", "a b", "--all"]) {
      expect(await node.failure(method, [{ repository, revisions: [Buffer.from(bad)] }])).toMatchObject(invalid);
    }
  });
});
