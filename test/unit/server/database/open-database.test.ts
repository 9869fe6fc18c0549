import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { LateInit } from "../../../../src/base/index.ts";
import { loadConfig } from "../../../../src/config/index.ts";
import type { LoadBalancer } from "../../../../src/db/index.ts";
import { createMetrics, silentLogger } from "../../../../src/observability/index.ts";
import { CloseStack } from "../../../../src/server/close-stack.ts";
import { openDatabase } from "../../../../src/server/database/open-database.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { simRandom } from "../../../support/base/sim-random.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";
import { configInput } from "../../../support/config/config-input.ts";

test("a node tries again to open its embedded database, and reports each failure, until it stops", async () => {
  await using dir = await tempDir();
  const file = join(dir.path, "file");
  writeFileSync(file, "");
  const clock = new SimClock();
  const stop = new AbortController();
  let failed = () => {};
  let failures = 0;
  const logger = {
    ...silentLogger,
    error: () => {
      failures++;
      failed();
    },
  };
  const metrics = createMetrics();
  const database = new LateInit<LoadBalancer>();
  const deps = {
    clock,
    random: simRandom(1),
    logger,
    metrics,
    closing: new CloseStack(logger),
    database,
    settings: { ...loadConfig(configInput()).database, clusterId: "ab", liveNodes: () => 1 },
  };
  const nextFailure = () => new Promise<void>((resolve) => (failed = resolve));
  let failure = nextFailure();
  const opening = openDatabase({ kind: "embedded", directory: join(file, "below") }, deps, stop.signal);
  expect(database.reason).toBe("the database is starting");
  for (let i = 1; i <= 3; i++) {
    await failure;
    expect(failures).toBeGreaterThanOrEqual(i);
    expect(database.ifSet).toBeUndefined();
    expect(database.reason).toContain("database.url");
    failure = nextFailure();
    await clock.advance(10_000);
  }
  stop.abort(new Error("stopped"));
  await opening;
});
