import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted } from "../../../../src/base/index.ts";
import { loadConfig } from "../../../../src/config/index.ts";
import { createMetrics, silentLogger } from "../../../../src/observability/index.ts";
import { NodeDatabase } from "../../../../src/server/database/open-database.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";
import { simRandom } from "../../../support/base/sim-random.ts";
import { tempDir } from "../../../support/base/temp-dir.ts";
import { until } from "../../../support/base/until.ts";
import { configInput } from "../../../support/config/config-input.ts";

const settings = { ...loadConfig(configInput()).database, clusterId: "ab", liveNodes: () => 1 };

test("a node tries again to open its embedded database, and reports why it fails", async () => {
  await using dir = await tempDir();
  const file = join(dir.path, "file");
  writeFileSync(file, "");
  const clock = new SimClock();
  const errors: string[] = [];
  const logger = { ...silentLogger, child: () => logger, error: (message: string) => void errors.push(message) };
  await using database = new NodeDatabase({ clock, random: simRandom(1), logger, metrics: createMetrics() });
  const task = database.openTask({ kind: "embedded", directory: join(file, "below") }, settings);
  void task?.run(neverAborted);
  expect(database.problem).toBe("the database is starting");
  for (let count = 1; count <= 3; count++) {
    await until("the attempt has failed", () => task?.failure?.count === count);
    expect([database.balancer, database.problem]).toEqual([undefined, expect.stringContaining("database.url")]);
    if (count < 3) await clock.advance(count * 1000);
  }
  expect(errors).toEqual(["the node serves without a database: listings fail, everything else works"]);
});

test("a node that knows no database has no task for it, and names the key to set", async () => {
  await using database = new NodeDatabase({ clock: new SimClock(), random: simRandom(1), logger: silentLogger, metrics: createMetrics() });
  expect(database.openTask({ kind: "none" }, settings)).toBeUndefined();
  expect(database.problem).toContain("set database.url");
});
