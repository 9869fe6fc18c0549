import { expect, test } from "vitest";
import { setPlacement } from "../../../../../src/grpc/services/cluster/set-placement.ts";
import type { SetPlacementRequest__Output } from "../../../../../src/proto/gen/gitaly_gossip/v1/SetPlacementRequest.ts";
import { fakeGeneration, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const repository = repositoryMessage("a.git");

test("what the request names is changed, the rest stays", async () => {
  const fixture = new ServicesFixture();
  const asked: unknown[] = [];
  fixture.add("a.git");
  fixture.storage = {
    changeSettings: async (path, settings) => {
      asked.push(settings);
      return fakeGeneration(path);
    },
  };
  const set = (request: Partial<SetPlacementRequest__Output>) =>
    setPlacement(fixture.deps)({ repository, zone: null, ...request }, fixture.call());
  await set({ replicas: 3 });
  await set({ replicas: 0 });
  await set({ zone: { name: "東京", pinned: true } });
  await set({ zone: { name: "eu", pinned: false }, replicas: 2 });
  await set({ zone: { name: "", pinned: true } });
  const expected = [
    { replicas: 3 },
    { replicas: 0 },
    { placement: "only 東京" },
    { replicas: 2, placement: "prefer eu" },
    { placement: "" },
  ];
  expect(asked).toEqual(expected);
  const zones = ["x".repeat(65), "a\nb", "a\0b"].map((name) => ({ zone: { name, pinned: true } }));
  for (const wrong of [{}, { replicas: 1001 }, ...zones]) await expect(set(wrong)).rejects.toMatchObject({ code: "invalid_argument" });
  await expect(set({ repository: repositoryMessage("../a"), replicas: 1 })).rejects.toMatchObject({ code: "invalid_path" });
  expect(asked).toHaveLength(expected.length);
});
