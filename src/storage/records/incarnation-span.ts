import { CodedError } from "../../base/index.ts";
import type { Generation } from "./generation.ts";
import type { GenerationReader } from "./generation-reader.ts";

interface IncarnationSpanDeps {
  readonly reader: Pick<GenerationReader, "slot">;
}

/** The first readable generation of the incarnation to which `generation` belongs. */
export function firstOfIncarnation(generation: Generation, deps: IncarnationSpanDeps, signal: AbortSignal): Promise<Generation> {
  return edgeOfIncarnation(generation, 0, deps, signal);
}

/** The last readable generation of an incarnation that had or was to have slot `n`. Undefined if another incarnation has that slot. */
export async function lastOfIncarnation(
  { repoId, n }: Pick<Generation, "repoId" | "n">,
  newest: Generation,
  deps: IncarnationSpanDeps,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  if (newest.repoId === repoId) return newest;
  const known = await firstReadable(newest.path, n, newest.n, deps, signal);
  return known?.repoId === repoId ? await edgeOfIncarnation(known, newest.n, deps, signal) : undefined;
}

/**
 * Bisects the slots between a generation and slot `outside`, which belongs to another incarnation. An incarnation has consecutive slots.
 */
async function edgeOfIncarnation(inside: Generation, outside: number, deps: IncarnationSpanDeps, signal: AbortSignal): Promise<Generation> {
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

/** The first record from slot `from` towards slot `to` (exclusive) that is neither lost nor damaged. */
async function firstReadable(
  path: string,
  from: number,
  to: number,
  { reader }: IncarnationSpanDeps,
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
