import type { Reporter, TestRunEndReason } from "vitest/node";
import { testSeed } from "./soak.ts";

/** After a failed run, prints how to repeat it with the same random choices. */
export class SeedReporter implements Reporter {
  onTestRunEnd(_modules: unknown, _errors: unknown, reason: TestRunEndReason): void {
    if (reason === "failed") process.stdout.write(`To replay the seeded tests of this run, set GITALY_TEST_SEED=${testSeed()}\n`);
  }
}
