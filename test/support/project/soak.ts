import { randomInt } from "node:crypto";

/** Whether this is `npm run test:soak`. The test runner's configuration sets the variable in that mode. */
const isSoak: boolean = process.env["TEST_SOAK"] === "1";

/** The size of a workload in this run. The soak run includes every test file that imports this function. */
export function sized<T>(sizes: { readonly ci: T; readonly soak: T }): T {
  return isSoak ? sizes.soak : sizes.ci;
}

/** Whether this is `npm run test:rest`. It leaves out repeats that the soak and a run of a file by name have. */
export const omitsRepeats: boolean = process.env["TEST_NO_REPEATS"] === "1";

const seedLimit = 2 ** 28;

/** A positive seed below 2^28: `TEST_SEED` if set, or else 1, so that an old fault cannot fail an unrelated change. */
export function testSeed(): number {
  const given = process.env["TEST_SEED"] ?? "1";
  if (!/^[1-9]\d*$/.test(given) || Number(given) >= seedLimit) throw new Error(`TEST_SEED is not between 1 and 2^28 - 1: ${given}`);
  return Number(given);
}

/** Picks a random `testSeed` for this process and those that it starts later, unless `TEST_SEED` is set. */
export function useFreshSeed(): void {
  process.env["TEST_SEED"] ??= String(randomInt(1, seedLimit));
}
