import { once } from "node:events";
import { expect, test } from "vitest";
import { setPlacement } from "../../../../../src/grpc/services/cluster/set-placement.ts";
import type { ServicesDeps } from "../../../../../src/grpc/services/index.ts";
import type { SetPlacementRequest__Output } from "../../../../../src/proto/gen/gitaly_gossip/v1/SetPlacementRequest.ts";
import { deferred } from "../../../../support/base/deferred.ts";
import { SimClock } from "../../../../support/base/sim-clock.ts";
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

test.each([
  [undefined, 30_000],
  ["10S", 5000],
])("with the timeout %s, the placement is stored once its owners have had %d ms to fetch", async (timeout, waitMs) => {
  const fixture = new ServicesFixture();
  const clock = new SimClock();
  const stored: unknown[] = [];
  fixture.add("a.git");
  fixture.storage = {
    changeSettings: async (path, settings) => {
      stored.push(settings);
      return fakeGeneration(path);
    },
  };
  const warming = deferred<void>();
  const warmOwners: ServicesDeps["warmOwners"] = async (_path, { replicas }, signal) => {
    warming.resolve();
    await once(signal, "abort");
    return [{ node: `one of ${replicas}`, problem: "too slow" }];
  };
  const call = { ...fixture.call(), metadata: () => timeout };
  const response = setPlacement({ ...fixture.deps, clock, warmOwners })({ repository, zone: null, replicas: 3 }, call);
  await warming.promise;
  await clock.advance(waitMs - 1);
  expect(stored).toEqual([]);
  await clock.advance(1);
  expect(await response).toEqual({ owners: [{ node: "one of 3", problem: "too slow" }] });
  expect(stored).toEqual([{ replicas: 3 }]);
});
