import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { operations } from "../../../../src/http/api/operations.ts";
import { historyPages } from "../../../../src/http/ui/repository/history-pages.tsx";
import { treePages } from "../../../../src/http/ui/repository/tree-pages.tsx";
import { rpcNames } from "../../../support/grpc/services-fixture.ts";

test("an operation of the JSON API requires write access unless its method is GET", () => {
  for (const { id, method, policy } of operations) expect(policy.access, id).toBe(method === "GET" ? "read" : "write");
});

test("the limit keys of the JSON API and the pages are served RPCs, and the manual lists them", () => {
  const manual = readFileSync(new URL("../../../../docs/guides/limits.md", import.meta.url), "utf8");
  const routes = [...operations, ...Object.values({ ...treePages, ...historyPages })];
  const keys = routes.flatMap(({ policy }) => policy.limitKey ?? []);
  expect(keys.length).toBeGreaterThan(operations.length);
  for (const key of keys) {
    expect(rpcNames).toContain(key);
    expect(manual).toContain(`\`${key.replace("gitaly.", "")}\``);
  }
});
