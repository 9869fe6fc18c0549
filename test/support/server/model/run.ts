import type { BatchCounts } from "../batch-counts.ts";
import { checkWorld } from "./checks.ts";
import { ModelNodes } from "./nodes.ts";
import { runStep, type Step } from "./operations.ts";
import { generateSequence } from "./stories.ts";
import { World } from "./world.ts";

/** What a sequence exercised, and how it ended. */
export interface Outcome {
  /** The names of the operations that applied. */
  readonly applied: readonly string[];
  readonly uriDownloads: number;
  readonly shared?: BatchCounts;
  /** `kind` is the same for failures that probably have one cause. */
  readonly failure?: { readonly kind: string; readonly error: unknown };
}

/** Runs the steps on new nodes, and then all checks. With `compacts`, background compaction runs too. */
export async function runSequence(steps: readonly Step[], compacts = false): Promise<Outcome> {
  await using nodes = await ModelNodes.open(compacts);
  const world = new World(nodes);
  const applied: string[] = [];
  let phase = "";
  try {
    for (const step of steps) {
      phase = step[2];
      if (await runStep(world, step)) applied.push(phase);
    }
    phase = "check";
    return { applied, shared: await nodes.batchCounts(), uriDownloads: await checkWorld(world) };
  } catch (error) {
    return { applied, uriDownloads: 0, failure: { kind: `${phase}: ${(error as Error).message.split(/[:\n]/)[0]}`, error } };
  }
}

/** Removes runs of steps, long ones first, for as long as the rest still fails. */
export async function shrink<T>(steps: readonly T[], fails: (steps: readonly T[]) => Promise<boolean>): Promise<readonly T[]> {
  let best = steps;
  for (let size = Math.ceil(best.length / 4); size > 0; size >>= 1) {
    for (let end = best.length; end > 0; end -= size) {
      const fewer = [...best.slice(0, Math.max(0, end - size)), ...best.slice(end)];
      if (await fails(fewer)) best = fewer;
    }
  }
  return best;
}

/** Runs the sequence of a seed. A failure is thrown with its shrunk sequence and the way to replay it. */
export async function runSeed(seed: number, compacts = false): Promise<Outcome> {
  const steps = generateSequence(seed);
  const outcome = await runSequence(steps, compacts);
  const { failure } = outcome;
  if (!failure) return outcome;
  const title = `${failure.kind}\nReplay: npm run model -- --seed ${seed} --sequences 1`;
  // Shrinking takes long, and a test may time out first.
  process.stderr.write(`${title}\n${String(failure.error)}\n`);
  const shrunk = await shrink(steps, async (fewer) => (await runSequence(fewer, compacts)).failure?.kind === failure.kind);
  const lines = shrunk.map((step) => `${JSON.stringify(step)},`);
  throw new Error([title, `Shrunk from ${steps.length} steps:`, ...lines].join("\n"), { cause: failure.error });
}
