import { readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { dirname, join, relative, resolve } from "node:path";
import { defineConfig, type Plugin } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { packageRoot } from "../src/base/index.ts";
import { FileReporter, ProgressReporter } from "./support/project/reporter.ts";
import { useFreshSeed } from "./support/project/soak.ts";
import { projectFiles } from "./support/project/source-files.ts";

/**
 * The modes:
 * - "short" (`npm test`): the projects in `alwaysWhole`, and of the others the `.smoke.test.ts` files;
 * - "rest": what "short" leaves out, without `repeats`;
 * - "soak": the projects in `soakOnly`, `repeats`, and every file that has a size or a seed, at its full size and with a fresh seed;
 * - "network": the files that depend most on Node's sockets, TLS, HTTP and HTTP/2, which CI repeats on newer versions of Node.
 * Without a mode, any file can be run by name.
 */
const alwaysWhole = ["unit", "compliance"];
const soakOnly = ["soak", "bench"];
const repeats: readonly string[] = readFileSync(join(packageRoot, "test", "soak", "repeats.txt"), "utf8").match(/^test\/.*/gm) ?? [];
/** `npm run check` runs it. */
const houseRules = "test/unit/tidy.test.ts";

const networkFiles: Readonly<Record<string, readonly string[]>> = {
  unit: ["{client,grpc/server,http/server,network}/**/*", "db/hosts/driver-socket", "server/listeners/*", "objectstore/s3-requests"],
  compliance: ["gossip-transport", "object-store"],
  integration: [
    "grpc/!(services-*)",
    "{client,network}/*",
    "http/gateway-{http,relay,stock-git.smoke,tls}",
    "db/connections",
    "gossip/member.smoke",
  ],
  e2e: ["cluster.smoke"],
};

function soakFilesOf(name: string): string[] {
  const isSizedOrSeeded = (path: string) =>
    / from "(fast-check|.*\/project\/soak\.ts)";$/m.test(readFileSync(join(packageRoot, path), "utf8"));
  return projectFiles
    .filter((path) => path.startsWith(`test/${name}/`) && path.endsWith(".test.ts"))
    .filter((path) => repeats.includes(path) || isSizedOrSeeded(path));
}

function filesOf(name: string, mode: string): { readonly include: string[]; readonly exclude: string[] } {
  const all = `test/${name}/**/*.test.ts`;
  const short = alwaysWhole.includes(name) ? all : `test/${name}/**/*.smoke.test.ts`;
  const ofOtherProject = { compliance: ["test/compliance/gitaly/**"], interop: ["test/interop/{gossip,hosts}/**"] }[name] ?? [];
  const exclude = ["**/node_modules/**", ...ofOtherProject];
  switch (mode) {
    case "short":
      return { include: soakOnly.includes(name) ? [] : [short], exclude: [...exclude, houseRules] };
    case "rest":
      return { include: soakOnly.includes(name) ? [] : [all], exclude: [...exclude, short, ...repeats] };
    case "soak":
      return { include: soakOnly.includes(name) ? [all] : soakFilesOf(name), exclude };
    case "network":
      return { include: (networkFiles[name] ?? []).map((files) => `test/${name}/${files}.test.ts`), exclude };
    default:
      return { include: [all], exclude };
  }
}

/** Runs the projects in the order of the configuration, where the runner would sort them by name. */
class ProjectOrder extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const position = ({ project }: TestSpecification) => this.ctx.projects.indexOf(project);
    return (await super.sort(files)).sort((a, b) => position(a) - position(b));
  }
}

/** Points the tests' imports of src to its build. Node runs that natively, which is faster than the runner's transformed modules. */
const builtSources: Plugin = {
  name: "built-sources",
  enforce: "pre",
  resolveId(source, importer) {
    if (importer === undefined || !source.startsWith(".")) return undefined;
    const path = relative(packageRoot, resolve(dirname(importer), source));
    return /^src\/.*\.tsx?$/.test(path) ? join(packageRoot, "dist", path.replace(/\.tsx?$/, ".js")) : undefined;
  },
};

interface ProjectOptions {
  readonly timeoutMs: number;
  /** A module that starts what all its tests use, once. */
  readonly setup?: string;
  /** For tests with tight deadlines: they run after the other projects, this many files at a time. */
  readonly alone?: { readonly order: number; readonly workers: number };
  /** How many concurrent tests of a file run at a time. Default 5. */
  readonly concurrency?: number;
}

export default defineConfig(({ mode }) => {
  if (mode === "soak") useFreshSeed();
  // Whatever gives a mode has built the sources first.
  const isBuilt = mode !== "test";
  const project = (name: string, { timeoutMs, setup, alone, concurrency = 5 }: ProjectOptions) => ({
    plugins: isBuilt ? [builtSources] : [],
    test: {
      name,
      server: { deps: { external: [/\/dist\/src\//] } },
      // The mode is part of the module cache's key, and all modes compile the sources alike.
      mode: "test",
      ...filesOf(name, mode),
      setupFiles: "test/support/project/file-setup.ts",
      ...(setup === undefined ? {} : { globalSetup: setup }),
      env: { soak: { TEST_SOAK: "1" }, rest: { TEST_NO_REPEATS: "1" } }[mode] ?? {},
      testTimeout: timeoutMs,
      hookTimeout: timeoutMs,
      // The runner's own second is too short for a busy machine.
      expect: { poll: { timeout: timeoutMs / 2 } },
      // Each project would otherwise compile the same sources again. With the cache, Vitest 4.1 crashes on a stack trace from a global setup.
      experimental: { fsModuleCache: setup === undefined },
      pool: "forks" as const,
      // The files share a process and its modules, which saves most of their time. So no test may leave state behind.
      isolate: false,
      ...(alone === undefined ? {} : { maxWorkers: alone.workers }),
      maxConcurrency: concurrency,
      sequence: { groupOrder: alone?.order ?? 0 },
    },
  });
  const report = process.env["TEST_REPORT"];
  return {
    test: {
      reporters: ["minimal", new ProgressReporter(), ...(report === undefined ? [] : [new FileReporter(report)])],
      // Tests that start processes wait a good part of their time, so one more worker keeps the cores busy.
      maxWorkers: availableParallelism() + (mode === "rest" ? 1 : 0),
      globalSetup: "test/support/project/shared-fixtures.ts",
      sequence: { sequencer: ProjectOrder },
      // Projects with long files come first, so that no worker idles at the end.
      projects: [
        project("bench", { timeoutMs: 120_000 }),
        project("interop", { timeoutMs: 300_000 }),
        project("e2e", { timeoutMs: 180_000 }),
        // CI runs it at a low priority. Its tests use virtual time, so the timeout only ends a hang.
        project("sim", { timeoutMs: 600_000 }),
        project("integration", { timeoutMs: 120_000 }),
        project("compliance", { timeoutMs: 60_000 }),
        project("fuzz", { timeoutMs: 60_000 }),
        project("compliance/gitaly", { timeoutMs: 60_000, setup: "test/support/grpc/gitaly-nodes.ts" }),
        project("unit", { timeoutMs: 60_000 }),
        // Its files mostly wait for timers, so they run together.
        project("interop/gossip", { timeoutMs: 300_000, alone: { order: 1, workers: 3 } }),
        project("interop/hosts", { timeoutMs: 300_000, alone: { order: 2, workers: 1 }, concurrency: 3 }),
        project("soak", { timeoutMs: 1_800_000, alone: { order: 3, workers: 1 } }),
      ],
    },
  };
});
