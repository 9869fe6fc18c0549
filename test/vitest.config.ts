import { defineConfig } from "vitest/config";

/**
 * `npm test` runs in the mode "short": these projects whole, and of the others the files that end in `.smoke.test.ts`, one path of each
 * kind. The mode "rest" runs what "short" leaves out. Without a mode everything runs.
 */
const alwaysWhole = ["unit", "compliance"];

function filesOf(name: string, mode: string): { readonly include: string[]; readonly exclude: string[] } {
  const all = `test/${name}/**/*.test.ts`;
  const short = alwaysWhole.includes(name) ? all : `test/${name}/**/*.smoke.test.ts`;
  const ofOtherProject = { compliance: ["test/compliance/gitaly/**"], interop: ["test/interop/gossip/**"] }[name] ?? [];
  return {
    include: [mode === "short" ? short : all],
    exclude: ["**/node_modules/**", ...ofOtherProject, ...(mode === "rest" ? [short] : [])],
  };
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
      reporters: process.env["CI"] ? ["default", "json"] : ["default"],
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
      ],
    },
  };
});
