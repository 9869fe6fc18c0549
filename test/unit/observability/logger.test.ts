import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { createLogger } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";

test("lines stand in their order, and an error is in the file at once with all lines before it", async () => {
  await using dir = await tempDir();
  const destination = join(dir.path, "log");
  const logger = createLogger({ level: "info", destination });
  const messages = () =>
    readFileSync(destination, "utf8")
      .split("\n")
      .flatMap((line) => (line === "" ? [] : [(JSON.parse(line) as { msg: string }).msg]));
  logger.info("a");
  logger.child({ some: 1 }).info("b");
  expect(messages()).toEqual([]);
  logger.error("c");
  expect(messages()).toEqual(["a", "b", "c"]);
  logger.info("d");
  await nextTurn();
  expect(messages()).toEqual(["a", "b", "c", "d"]);
});

test("a process that ends at once loses no line", () => {
  const logger = new URL("../../../src/observability/index.ts", import.meta.url).href;
  const script = `import { createLogger } from "${logger}"; createLogger({ level: "info" }).info("last words"); process.exit(3);`;
  const { stderr, status } = spawnSync(process.execPath, ["--import", import.meta.resolve("tsx"), "--input-type=module", "-e", script]);
  expect([status, stderr.toString()]).toEqual([3, expect.stringContaining("last words")]);
});
