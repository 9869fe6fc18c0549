import { readFileSync } from "node:fs";
import { join } from "node:path";
import { defineConfig } from "vitest/config";
import { packageRoot } from "../src/base/index.ts";
import { SeedReporter } from "./support/reporter.ts";
import { projectFiles } from "./support/source-files.ts";

/**
 * The modes:
 * - "short" (`npm test`): the projects in `alwaysWhole`, and of the others the `.smoke.test.ts` files;
 * - "rest": what "short" leaves out;
 * - "soak": the projects in `soakOnly`, and every file that imports `sized`, at its full size.
 * Without a mode, any file can be run by name.
 */
const alwaysWhole = ["unit", "compliance"];
const soakOnly = ["soak", "bench"];
/** `npm run check` runs it. */
const houseRules = "test/unit/tidy.test.ts";

function sizedFilesOf(name: string): string[] {
  return projectFiles
    .filter((path) => path.startsWith(`test/${name}/`) && path.endsWith(".test.ts"))
    .filter((path) => /^import \{.*\bsized\b.*\/soak\.ts";$/m.test(readFileSync(join(packageRoot, path), "utf8")));
}

function filesOf(name: string, mode: string): { readonly include: string[]; readonly exclude: string[] } {
  const all = `test/${name}/**/*.test.ts`;
  const short = alwaysWhole.includes(name) ? all : `test/${name}/**/*.smoke.test.ts`;
  const ofOtherProject = { compliance: ["test/compliance/gitaly/**"], interop: ["test/interop/gossip/**"] }[name] ?? [];
  const exclude = ["**/node_modules/**", ...ofOtherProject];
  switch (mode) {
    case "short":
      return { include: soakOnly.includes(name) ? [] : [short], exclude: [...exclude, houseRules] };
    case "rest":
      return { include: soakOnly.includes(name) ? [] : [all], exclude: [...exclude, short] };
    case "soak":
      return { include: soakOnly.includes(name) ? [all] : sizedFilesOf(name), exclude };
    default:
      return { include: [all], exclude };
  }
}

interface ProjectOptions {
  readonly timeoutMs: number;
  /** A module that starts what all its tests use, once. */
  readonly setup?: string;
  /** Whether its tests watch the time, so that they need a machine on which nothing else runs. */
  readonly alone?: boolean;
}

export default defineConfig(({ mode }) => {
  const project = (name: string, { timeoutMs, setup, alone = false }: ProjectOptions) => ({
    test: {
      name,
      ...filesOf(name, mode),
      ...(setup === undefined ? {} : { globalSetup: setup }),
      env: mode === "soak" ? { GITALY_TEST_SOAK: "1" } : {},
      testTimeout: timeoutMs,
      hookTimeout: timeoutMs,
      // The runner's own second is too short for a busy machine.
      expect: { poll: { timeout: timeoutMs / 2 } },
      pool: "forks" as const,
      // The files share a process and its modules, which saves most of their time. So no test may leave state behind.
      isolate: false,
      // Left alone, the runner leaves one core idle, which is half of a small machine.
      maxWorkers: alone ? 1 : "100%",
      sequence: { groupOrder: alone ? 1 : 0 },
    },
  });
  return {
    test: {
      reporters: ["default", new SeedReporter(), ...(process.env["CI"] ? ["json"] : [])],
      outputFile: { json: process.env["VITEST_JSON"] ?? ".reports/vitest.json" },
      projects: [
        project("unit", { timeoutMs: 20_000 }),
        project("compliance", { timeoutMs: 60_000 }),
        project("compliance/gitaly", { timeoutMs: 60_000, setup: "test/support/gitaly-nodes.ts" }),
        project("sim", { timeoutMs: 120_000 }),
        project("fuzz", { timeoutMs: 60_000 }),
        project("integration", { timeoutMs: 120_000 }),
        project("interop", { timeoutMs: 300_000 }),
        project("interop/gossip", { timeoutMs: 300_000, alone: true }),
        project("bench", { timeoutMs: 120_000 }),
        project("e2e", { timeoutMs: 180_000 }),
        project("soak", { timeoutMs: 1_800_000, alone: true }),
      ],
    },
  };
});
