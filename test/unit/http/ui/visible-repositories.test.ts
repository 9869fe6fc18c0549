import { expect, test } from "vitest";
import { neverAborted, systemClock } from "../../../../src/base/index.ts";
import { visibleRepositories } from "../../../../src/http/ui/node/visible-repositories.ts";
import type { Repositories, RepositoryInfo } from "../../../../src/repository/index.ts";

test("a search through endless hidden repositories ends within a second", async () => {
  let nowMs = 0;
  const list: Repositories["list"] = async ({ limit }) =>
    Array.from({ length: limit }, () => ({ path: `${nowMs++}.git` }) as RepositoryInfo);
  const found = await visibleRepositories(
    { signal: neverAborted, may: async (_, { relativePath }) => relativePath === "300.git" },
    { storageName: "default", prefix: "", after: "", count: 100 },
    { repositories: () => ({ list }) as Repositories, clock: { ...systemClock, monotonic: () => nowMs } },
  );
  expect(found).toEqual({ visible: [{ path: "300.git" }], end: "late", hidesSome: true });
  expect(nowMs).toBeLessThanOrEqual(1000);
});
