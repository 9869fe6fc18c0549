import { CodedError } from "../base/index.ts";
import type { Generation } from "./generation.ts";
import type { GenerationReader } from "./generation-reader.ts";

interface LifeSpanDeps {
  readonly reader: Pick<GenerationReader, "slot">;
}

/** The first readable generation of the life to which `generation` belongs. */
export function firstOfLife(generation: Generation, deps: LifeSpanDeps, signal: AbortSignal): Promise<Generation> {
  return edgeOfLife(generation, 0, deps, signal);
}

/** The last readable generation of a life that had or was to have slot `n`. Undefined if another life has that slot. */
export async function lastOfLife(
  { repoId, n }: Pick<Generation, "repoId" | "n">,
  newest: Generation,
  deps: LifeSpanDeps,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  if (newest.repoId === repoId) return newest;
  const known = await firstReadable(newest.path, n, newest.n, deps, signal);
  return known?.repoId === repoId ? await edgeOfLife(known, newest.n, deps, signal) : undefined;
}

/** Bisects the slots between a generation and slot `outside`, which is not of its life. A life has consecutive slots. */
async function edgeOfLife(inside: Generation, outside: number, deps: LifeSpanDeps, signal: AbortSignal): Promise<Generation> {
  let edge = inside;
  let beyond = outside;
  while (Math.abs(beyond - edge.n) > 1) {
    const middle = Math.floor((edge.n + beyond) / 2);
    const found = await firstReadable(edge.path, middle, beyond, deps, signal);
    if (found?.repoId === edge.repoId) edge = found;
    else beyond = middle;
  }
  return edge;
}

/** The first record from slot `from` towards, and without, slot `to` that is neither lost nor damaged. */
async function firstReadable(
  path: string,
  from: number,
  to: number,
  { reader }: LifeSpanDeps,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  for (let n = from; n !== to; n += Math.sign(to - from)) {
    try {
      const generation = await reader.slot(path, n, signal);
      if (generation) return generation;
    } catch (error) {
      if (!CodedError.is(error, "corrupt")) throw error;
    }
  }
  return undefined;
}
