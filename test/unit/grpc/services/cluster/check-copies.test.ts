import { expect, test } from "vitest";
import { checkCopies } from "../../../../../src/grpc/services/cluster/check-copies.ts";
import type { Generation, StoreRepair } from "../../../../../src/storage/index.ts";
import { repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

test.each([false, true])("CheckCopies touches only requested artifacts of the newest generation (repair: %s)", async (repair) => {
  const fixture = new ServicesFixture();
  fixture.add("a.git");
  const file = (name: string) => ({ name, sizeBytes: 1 });
  const packs = [{ pack: file("cached"), index: file("not cached"), bitmap: file("not requested"), objectCount: 1 }];
  const newest = { ...(fixture.repositories.get("a.git")?.generation as Generation), packs };
  const uploaded: string[] = [];
  const store: Partial<StoreRepair> = {
    checkKnownRecord: async () => ({ problems: ["a problem"], repairs: [] }),
    storedNewest: async () => newest,
    refTableBytes: () => undefined,
    upload: async (_, { name }) => void uploaded.push(name),
  };
  fixture.storage = { repair: store as StoreRepair };
  fixture.cache = {
    onlyCopies: { of: () => [], release: async () => {}, keep: async (_, { name }) => (name === "not cached" ? undefined : name) },
  };
  const request = { repository: repositoryMessage("a.git"), artifacts: ["cached", "not cached", "foreign"], repair };
  expect(await checkCopies(fixture.deps)(request, fixture.call())).toEqual({ problems: ["a problem"], repairs: [], artifacts: ["cached"] });
  expect(uploaded).toEqual(repair ? ["cached"] : []);
});
