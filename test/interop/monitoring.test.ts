import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { PeerHome, programsMissing } from "../support/project/peer-home.ts";
import { peerSuite } from "../support/project/peer-suite.ts";

const { missing, required } = peerSuite("monitoring", programsMissing(["promtool"]));
const recipe = (name: string) => readFile(join(packageRoot, "docs", "deploy", "monitoring", name), "utf8");

test.skipIf(missing !== undefined && !required)("Prometheus accepts the configuration and the alerts of docs/deploy", async () => {
  await using home = await PeerHome.open();
  await home.write("alerts.yml", await recipe("alerts.yml"));
  const file = await home.write("prometheus.yml", await recipe("prometheus.yml"));
  await expect(home.run("promtool", ["check", "config", file])).resolves.toContain("17 rules found");
});

test.skipIf(missing !== undefined && !required)("each alert fires for what it is about, and not for what only looks like it", async () => {
  await using home = await PeerHome.open();
  await home.write("alerts.yml", await recipe("alerts.yml"));
  const cases = await readFile(join(packageRoot, "test", "interop", "monitoring", "alerts.test.yml"), "utf8");
  await expect(home.run("promtool", ["test", "rules", await home.write("cases.yml", cases)])).resolves.toContain("SUCCESS");
});
