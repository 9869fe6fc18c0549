import { execFileSync } from "node:child_process";
import { packageRoot } from "../../../src/base/index.ts";

/** Whether this is `npm run test:soak`. The test runner's configuration sets the variable in that mode. */
const isSoak: boolean = process.env["TEST_SOAK"] === "1";

/** The size of a workload in this run. The soak run includes every test file that imports this function. */
export function sized<T>(sizes: { readonly ci: T; readonly soak: T }): T {
  return isSoak ? sizes.soak : sizes.ci;
}

/**
 * A positive seed below 2^28: `TEST_SEED` if set, or else derived from the commit, so that each commit samples other cases and
 * a second run repeats them. The reporter prints it after a failure.
 */
export function testSeed(): number {
  const given = process.env["TEST_SEED"];
  if (given === undefined) {
    const commit = execFileSync("git", ["rev-parse", "HEAD"], { cwd: packageRoot, encoding: "utf8" });
    return Math.max(1, Number.parseInt(commit.slice(0, 7), 16));
  }
  if (!/^[1-9]\d*$/.test(given) || Number(given) >= 2 ** 28) throw new Error(`TEST_SEED is not between 1 and 2^28 - 1: ${given}`);
  return Number(given);
}
