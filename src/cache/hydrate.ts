import { link, mkdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { errnoOf, linkSignals, sharedAbortController } from "../base/index.ts";
import type { Artifact, Generation, Pack } from "../storage/index.ts";
import { artifactDigest } from "./artifact-digest.ts";

/** The artifacts of all packs of a generation, and its commit-graph. */
export function packArtifacts({ packs, commitGraph }: Pick<Generation, "packs" | "commitGraph">): readonly Artifact[] {
  return [...packs.flatMap(filesOf).map(([, artifact]) => artifact), ...(commitGraph ? [commitGraph] : [])];
}

/**
 * Adds hard links to the packs of the generation to the object directory `into`, which has the first `from` of them. `file` resolves with an
 * artifact's path on local disk. If it rejects for one artifact, the others are aborted, and this function rejects once all of them have ended.
 */
export async function fillObjectDir(
  into: string,
  from: number,
  generation: Generation,
  file: (artifact: Artifact, signal: AbortSignal) => Promise<string>,
  signal: AbortSignal,
): Promise<void> {
  const packs = generation.packs.slice(from);
  const commitGraph = from === 0 ? generation.commitGraph : undefined;
  if (from === 0) await mkdir(join(into, "pack"), { recursive: true });
  const paths = await fetchAll(packArtifacts({ packs, commitGraph }), file, signal);
  const links = packs.map(async (pack) => {
    const base = packBaseIn(into, generation, pack);
    // The index comes last, because git uses a pack as soon as it sees the index.
    for (const [suffix, artifact] of filesOf(pack)) {
      await linkOnce(paths.get(artifact) as string, base + suffix).catch(async (error: unknown) => {
        if (errnoOf(error) !== "ENOENT") throw error;
        // Another call has found the file damaged and removed it since. It is downloaded again.
        await linkOnce(await file(artifact, signal), base + suffix);
      });
    }
  });
  for (const result of await Promise.allSettled(links)) if (result.status === "rejected") throw result.reason;
  if (!commitGraph) return;
  await mkdir(join(into, "info"), { recursive: true });
  await linkOnce(paths.get(commitGraph) as string, commitGraphIn(into));
}

/** The path of the commit-graph in an object directory. */
export function commitGraphIn(dir: string): string {
  return join(dir, "info", "commit-graph");
}

/** Fills `into` with hard links to packs of a generation, whose object directory is `from`. The commit-graph comes with all packs only. */
export async function linkPacks(from: string, generation: Generation, packs: readonly Pack[], into: string): Promise<void> {
  await mkdir(join(into, "pack"), { recursive: true });
  const files = packs.flatMap((pack) =>
    filesOf(pack).map(([suffix]) => [packBaseIn(from, generation, pack), packBaseIn(into, generation, pack), suffix]),
  );
  await Promise.all(files.map(([source, target, suffix]) => linkOnce(`${source}${suffix}`, `${target}${suffix}`)));
  if (!generation.commitGraph || packs.length < generation.packs.length) return;
  await mkdir(join(into, "info"));
  await linkOnce(commitGraphIn(from), commitGraphIn(into));
}

async function fetchAll(
  artifacts: readonly Artifact[],
  file: (artifact: Artifact, signal: AbortSignal) => Promise<string>,
  signal: AbortSignal,
): Promise<Map<Artifact, string>> {
  const siblings = sharedAbortController();
  using linked = linkSignals(signal, siblings.signal);
  const paths = new Map<Artifact, string>();
  await Promise.allSettled(
    artifacts.map(async (artifact) => {
      try {
        paths.set(artifact, await file(artifact, linked.signal));
      } catch (error) {
        siblings.abort(error);
      }
    }),
  );
  linked.signal.throwIfAborted();
  return paths;
}

/** Whether the files of all packs and the commit-graph exist and have the right sizes. */
export async function isCompleteObjectDir(dir: string, generation: Generation): Promise<boolean> {
  const links = generation.packs.flatMap((pack) =>
    filesOf(pack).map(async ([suffix, { sizeBytes }]) => (await stat(packBaseIn(dir, generation, pack) + suffix)).size === sizeBytes),
  );
  const { commitGraph } = generation;
  if (commitGraph) links.push(stat(commitGraphIn(dir)).then(({ size }) => size === commitGraph.sizeBytes));
  return (await Promise.allSettled(links)).every((result) => result.status === "fulfilled" && result.value);
}

/** The path of a pack's files without their suffix, in git's naming scheme for packs. */
export function packBaseIn(dir: string, generation: Generation, pack: Pack): string {
  const digits = generation.objectFormat === "sha1" ? 40 : 64;
  return join(dir, "pack", `pack-${artifactDigest(pack.pack.name).slice(0, digits)}`);
}

/** The files of a pack in the order in which they must appear: the pack first, the index last. */
function filesOf(pack: Pack): [suffix: string, artifact: Artifact][] {
  return [
    [".pack", pack.pack],
    ...(pack.reverseIndex ? [[".rev", pack.reverseIndex] as [string, Artifact]] : []),
    ...(pack.bitmap ? [[".bitmap", pack.bitmap] as [string, Artifact]] : []),
    [".idx", pack.index],
  ];
}

/** Two packs of a manifest may have the same bytes under two names. Then one link serves both. */
async function linkOnce(from: string, to: string): Promise<void> {
  await link(from, to).catch((error: unknown) => {
    if (errnoOf(error) !== "EEXIST") throw error;
  });
}
