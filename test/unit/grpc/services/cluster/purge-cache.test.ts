import { expect, test } from "vitest";
import { purgeCache } from "../../../../../src/grpc/services/cluster/purge-cache.ts";
import { ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

test("a path that leaves the storage is rejected", async () => {
  const fixture = new ServicesFixture();
  await expect(purgeCache(fixture.deps)({ relativePath: "../a.git" }, fixture.call())).rejects.toMatchObject({ code: "invalid_path" });
});
