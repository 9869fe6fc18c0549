import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import type { Reporter, SerializedError, TestModule, TestRunEndReason, TestSpecification } from "vitest/node";
import { testSeed } from "./soak.ts";

/** Prints the seed, and a line as each project finishes. The runner's own reporter prints failures and totals. */
export class ProgressReporter implements Reporter {
  readonly #projects = new Map<string, { total: number; finished: number }>();
  #startMs = 0;

  onTestRunStart(specifications: readonly TestSpecification[]): void {
    this.#startMs = performance.now();
    this.#projects.clear();
    // A run that is killed prints nothing at its end.
    if (process.env["TEST_SEED"] !== undefined) process.stdout.write(`TEST_SEED=${testSeed()}\n`);
    for (const { project } of specifications) {
      this.#projects.set(project.name, { total: (this.#projects.get(project.name)?.total ?? 0) + 1, finished: 0 });
    }
  }

  onTestModuleEnd({ project }: TestModule): void {
    const files = this.#projects.get(project.name);
    if (files === undefined || ++files.finished < files.total) return;
    const seconds = Math.round((performance.now() - this.#startMs) / 1000);
    process.stdout.write(
      `${String(seconds).padStart(5)} s  finished ${project.name} (${files.total} ${files.total === 1 ? "file" : "files"})\n`,
    );
  }

  onTestRunEnd(_modules: unknown, _errors: unknown, reason: TestRunEndReason): void {
    if (reason === "failed") process.stdout.write(`To replay the seeded tests of this run, set TEST_SEED=${testSeed()}\n`);
  }
}

/** Writes the report that .ci/count.mjs reads. The runner's JSON report lacks unhandled errors and the time of imports and hooks. */
export class FileReporter implements Reporter {
  readonly #path: string;
  /** When each file began to load, in seconds since the runner started. */
  readonly #starts = new Map<string, number>();

  constructor(path: string) {
    this.#path = path;
  }

  onTestModuleQueued({ id }: TestModule): void {
    this.#starts.set(id, process.uptime());
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const files = modules.map((module) => reportOf(module, this.#starts.get(module.id) ?? 0));
    mkdirSync(dirname(this.#path), { recursive: true });
    writeFileSync(this.#path, JSON.stringify({ seed: testSeed(), files, errors: unhandled.map(textOf) }));
  }
}

function reportOf(module: TestModule, start: number): object {
  const { collectDuration, duration } = module.diagnostic();
  return {
    path: module.relativeModuleId,
    start,
    seconds: (collectDuration + duration) / 1000,
    cpuSeconds: module.meta().cpuSeconds,
    errors: [module, ...module.children.allSuites()].flatMap((suite) => suite.errors().map(textOf)),
    tests: [...module.children.allTests()].map((test) => {
      const { state, errors = [] } = test.result();
      return { title: test.fullName, state, seconds: (test.diagnostic()?.duration ?? 0) / 1000, errors: errors.map(textOf) };
    }),
  };
}

function textOf({ stack, message }: SerializedError): string {
  return stack?.includes(message) ? stack : [message, stack].join("\n");
}
