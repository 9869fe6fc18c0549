import { readFileSync } from "node:fs";
import { join } from "node:path";
import { shuffle } from "../../src/base/index.ts";
import { simRandom } from "../support/base/sim-random.ts";
import { type Change, changesOf } from "./changes.ts";
import { type TestFile, TestSession, type TestSessionOptions } from "./test-session.ts";

export interface FindUnseenOptions extends TestSessionOptions {
  /** Sources to change, relative to the root. */
  readonly sources: readonly string[];
  /** The number of changes to try, chosen by `seed`. Default: all. */
  readonly sample?: number | undefined;
  readonly seed: number;
}

/** The result of one change. */
export interface Verdict {
  readonly path: string;
  readonly line: number;
  readonly kind: string;
  /** The text that was changed, on one line. */
  readonly before: string;
  /** Whether any test runs the block of the change. */
  readonly reached: boolean;
  /** The first failure; undefined if no test noticed the change. */
  readonly seenBy: string | undefined;
}

export interface Progress {
  /**
   * Called after the first run, which has no fault. `failing` lists test files that fail without one. They are left
   * out.
   */
  baseline(changes: number, tests: number, failing: readonly string[]): void;
  verdict(verdict: Verdict, done: number, changes: number): void;
}

/** Puts one fault at a time into the sources, runs the tests that reach it, and reports the test that noticed it. */
export async function findUnseen(options: FindUnseenOptions, progress: Progress): Promise<Verdict[]> {
  const { root, sources, sample, seed } = options;
  const texts = new Map(
    sources.map((path) => {
      const text = readFileSync(join(root, path), "utf8");
      return [join(root, path), { path, text, changes: changesOf(text) }] as const;
    }),
  );
  const all = [...texts].flatMap(([id, { path, text, changes }]) => changes.map((change) => ({ id, path, text, change })));
  const chosen = new Set(sample === undefined ? all : shuffle(simRandom(seed), [...all]).slice(0, sample));

  await using session = new TestSession(options, texts);
  const { files, failing } = await session.start();
  progress.baseline(chosen.size, files.length, failing);
  const verdicts: Verdict[] = [];
  const noticed = new Map<string, number>();
  const costOf = ({ name, durationMs }: TestFile) => durationMs / (1 + (noticed.get(name) ?? 0));
  // The results keep the order of the text, even if the changes were chosen at random.
  for (const { id, path, text, change } of all.filter((one) => chosen.has(one))) {
    // Files that are quick and noticed many changes so far go first.
    const reaching = files.filter(({ blocks }) => reaches(blocks, id, change)).sort((a, b) => costOf(a) - costOf(b));
    const seenBy = reaching.length > 0 ? await session.firstFailure(id, change, reaching) : undefined;
    const first = reaching.find(({ name }) => seenBy?.startsWith(name));
    if (first) noticed.set(first.name, (noticed.get(first.name) ?? 0) + 1);
    const verdict = {
      path,
      line: change.line,
      kind: change.kind,
      before: text.slice(change.start, change.end).replace(/\s+/g, " "),
      reached: reaching.length > 0,
      seenBy,
    };
    verdicts.push(verdict);
    progress.verdict(verdict, verdicts.length, chosen.size);
  }
  return verdicts;
}

/**
 * Code outside any block runs when its module is loaded. Every test that runs one of the module's blocks therefore
 * reaches it.
 */
function reaches(blocks: ReadonlySet<string>, id: string, { block }: Change): boolean {
  return block >= 0 ? blocks.has(`${id}:${block}`) : [...blocks].some((name) => name.startsWith(`${id}:`));
}
