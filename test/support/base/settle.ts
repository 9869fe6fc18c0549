import { afterPollPhase } from "../../../src/base/index.ts";
import { hasPausedSlices } from "../../../src/base/slices.ts";

/** Lets all code run as far as it can: a turn of the event loop runs all promise reactions, and long computations take several. */
export async function settle(): Promise<void> {
  do await afterPollPhase();
  while (hasPausedSlices());
}
