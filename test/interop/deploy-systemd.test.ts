import { spawnSync } from "node:child_process";
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";

const isMissing = spawnSync("systemd-analyze", ["--version"]).error !== undefined;

/** What systemd has to say about a unit. The program need not be installed. */
async function complaints(change: (unit: string) => string): Promise<string> {
  await using dir = await tempDir();
  const unit = await readFile(join(packageRoot, "docs", "deploy", "systemd", "gitaly.service"), "utf8");
  const file = join(dir.path, "gitaly.service");
  await writeFile(file, change(unit).replace("/usr/bin/gitaly", process.execPath));
  const { stdout, stderr } = spawnSync("systemd-analyze", ["verify", "--man=no", file], { encoding: "utf8" });
  return `${stdout}${stderr}`
    .split("\n")
    .filter((line) => line.includes("gitaly.service"))
    .join("\n");
}

test.skipIf(isMissing)("systemd accepts the unit of docs/deploy, and would not accept a misspelled setting", async () => {
  expect(await complaints((unit) => unit)).toBe("");
  expect(await complaints((unit) => unit.replace("KillMode=mixed", "KillMod=mixed"))).toContain("KillMod");
});

test.each([
  ["keeps the node running when the kernel kills one git process for memory", "OOMPolicy=continue"],
  ["lets the node move git into cgroups", "Delegate=yes"],
])("the unit %s", async (_what, setting) => {
  expect(await readFile(join(packageRoot, "docs", "deploy", "systemd", "gitaly.service"), "utf8")).toContain(`\n${setting}\n`);
});
