import { expect, test } from "vitest";
import { MemoryBudget } from "../../../src/base/index.ts";
import type { LfsService } from "../../../src/lfs/index.ts";
import { ask } from "../../support/http/http-ask.ts";
import { startGateway } from "../../support/http/start-gateway.ts";
import { EchoSmartHttp } from "../../support/repository/echo-smart-http.ts";

const largeFiles = () => ({ batch: async () => ({ objects: [] }) }) as unknown as LfsService;
const batch = (port: number, body: unknown) => ask(port, "/a.git/info/lfs/objects/batch", { body: JSON.stringify(body) });

test("an LFS request with too many JSON values is refused before it is parsed", async () => {
  await using gateway = await startGateway(new EchoSmartHttp(), {}, { lfs: largeFiles });
  const objects = Array.from({ length: 1000 }, () => ({ oid: "0".repeat(64), size: 1, authenticated: true }));
  expect(await batch(gateway.port, { objects })).toMatchObject({ status: 200 });
  const refused = await batch(gateway.port, { objects: Array(100_000).fill({}) });
  expect(refused).toMatchObject({ status: 413, body: expect.stringContaining("20000 values") });
});

test("a large LFS request draws on the memory budget, and returns what it took", async () => {
  const memory = new MemoryBudget(3_000_000);
  await using gateway = await startGateway(new EchoSmartHttp(), {}, { lfs: largeFiles, memory });
  const large = { padding: "x".repeat(500_000) };
  {
    using other = memory.reserve();
    other.grow(2_000_000);
    expect(await batch(gateway.port, large)).toMatchObject({ status: 429, headers: { "retry-after": "5" } });
    expect(await batch(gateway.port, {})).toMatchObject({ status: 200 });
  }
  expect(await batch(gateway.port, large)).toMatchObject({ status: 200 });
  expect(memory.usedBytes).toBe(0);
});
