import { expect, test } from "vitest";
import { setExpiry } from "../../../../../src/grpc/services/cluster/set-expiry.ts";
import { fakeGeneration, repositoryMessage, ServicesFixture } from "../../../../support/grpc/services-fixture.ts";

const repository = repositoryMessage("a.git");

test("an end must be in the future, and 0 means none", async () => {
  const fixture = new ServicesFixture();
  const asked: number[] = [];
  fixture.add("a.git");
  fixture.storage = {
    setExpiry: async (path, expiresAtMs) => {
      asked.push(expiresAtMs);
      return fakeGeneration(path, { expiresAtMs });
    },
  };
  const set = (expiresAtMs: number | string) => setExpiry(fixture.deps)({ repository, expiresAtMs: String(expiresAtMs) }, fixture.call());
  const nowMs = fixture.deps.clock.now();
  await set(nowMs + 1000);
  await set(0);
  expect(asked).toEqual([nowMs + 1000, 0]);
  for (const wrong of [nowMs, 1, "18446744073709551615"]) await expect(set(wrong)).rejects.toMatchObject({ code: "invalid_argument" });
  expect(asked).toHaveLength(2);
});
