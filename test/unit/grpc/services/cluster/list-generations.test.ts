import { expect, test } from "vitest";
import { listGenerations } from "../../../../../src/grpc/services/cluster/list-generations.ts";
import { fakeGeneration, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const repository = repositoryMessage("a.git");

test("changes come in pages, the newest first, until the limit or the first generation", async () => {
  const fixture = new ServicesFixture();
  const newest = 45;
  fixture.storage = {
    historyPastDamage: async (path, { from = newest, limit }) =>
      Array.from({ length: Math.min(limit, from) }, (_, i) => ({
        generation: fakeGeneration(path, { n: from - i, change: { kind: "push", actor: "ada" } }),
        changes: i === 0 ? undefined : [{ name: "refs/heads/x", before: undefined, after: { name: "refs/heads/x", oid: "1".repeat(40) } }],
      })),
  };
  const pages = async (from: number, limit: number) => {
    const sizes: number[] = [];
    for await (const { changes = [] } of listGenerations(fixture.deps)(
      { repository, from: String(from), limit, withMoves: false },
      fixture.call(),
    )) {
      sizes.push(changes.length);
      expect(changes[0]).toMatchObject({ kind: "push", actor: "ada", collected: true, refs: [] });
      expect(changes[1]?.refs ?? []).toMatchObject(changes[1] ? [{ oldOid: "", newOid: "1".repeat(40) }] : []);
    }
    return sizes;
  };
  expect(await pages(0, 0)).toEqual([20]);
  expect(await pages(0, 1000)).toEqual([20, 20, 5]);
  expect(await pages(3, 30)).toEqual([3]);
  await expect(pages(0, 1001)).rejects.toMatchObject({ code: "invalid_argument" });
});
