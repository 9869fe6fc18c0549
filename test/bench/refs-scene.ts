import { execFileSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { neverAborted, systemClock, systemRandom } from "../../src/base/index.ts";
import { packedFiles } from "../../src/git/packing/packed-files.ts";
import { openFilesystemStore } from "../../src/objectstore/index.ts";
import { applyUpdates, emptyRefTable, type RefUpdate, zeroOid } from "../../src/refs/index.ts";
import { git } from "../support/git/stock-git.ts";
import { provenStorage } from "../support/storage/scratch-storage.ts";
import { stallProbe, takeLongestStallMs } from "./stall-probe.ts";
import { type Scene, startScene } from "./storage-scene.ts";

/** The number of refs in the repositories that the large ones are compared with. */
export const fewRefs = 100;

/** One node, with as many repositories of `fewRefs` refs (`few0.git`…) as of many (`many0.git`…). All have the same objects. */
export interface RefsScene extends Scene {
  /** The ids of all commits, which `source` has too. The last one is the tip of `main`. */
  readonly commits: readonly string[];
  /** The most CPU time that the node's main thread took between two timer ticks, since the last call. At least 1 ms. */
  longestStallMs(): number;
}

/** Creates the repositories through the storage library, and starts the node. */
export async function startRefsScene(options: { readonly repositories: number; readonly refs: number }): Promise<RefsScene> {
  let commits: readonly string[] = [];
  const scene = await startScene(0, {
    async prepare(store, source) {
      commits = await makeCommits(source, Math.max(options.refs, fewRefs) / 2);
      await fillStore(store, source, commits, options);
    },
    env: stallProbe,
  });
  return { ...scene, commits, longestStallMs: () => takeLongestStallMs(scene.root) };
}

/** A packed repository in which every 50th commit is on `main`. The others branch off it, as those of merge requests do. */
async function makeCommits(source: string, count: number): Promise<readonly string[]> {
  await git("init", "--quiet", "--bare", "--initial-branch=main", source);
  let base = 0;
  const script = Array.from({ length: count }, (_, at) => {
    const isOnMain = at % 50 === 0 || at === count - 1;
    const from = base === 0 ? "" : `from :${base}\n`;
    const change = isOnMain ? `M 644 inline file\ndata <<.\n${at}\n.\n` : "";
    if (isOnMain) base = at + 1;
    return `commit refs/heads/main\nmark :${at + 1}\ncommitter A <a@example.com> ${1e9 + at} +0000\ndata 0\n${from}${change}\n`;
  });
  execFileSync("git", ["-C", source, "fast-import", "--quiet", "--export-marks=marks"], { input: script.join("") });
  const commits = readFileSync(join(source, "marks"), "latin1").match(/[0-9a-f]{40}/g) ?? [];
  const flags = ["--revs", "--all", "--write-bitmap-index", "--window=0", "--quiet"];
  execFileSync("git", ["-C", source, "pack-objects", ...flags, "all"], { input: `${commits.join("\n")}\n` });
  return commits;
}

async function fillStore(
  dir: string,
  source: string,
  commits: readonly string[],
  { repositories, refs }: { readonly repositories: number; readonly refs: number },
): Promise<void> {
  await using store = await openFilesystemStore({ directory: dir }, { clock: systemClock, random: systemRandom });
  await using storage = provenStorage(store);
  const base = join(
    source,
    readdirSync(source)
      .find((name) => name.endsWith(".pack"))
      ?.slice(0, -".pack".length) ?? "",
  );
  const packs = [{ ...(await packedFiles(base)), bitmapFile: `${base}.bitmap` }];
  const tableOf = (updates: readonly RefUpdate[]) => applyUpdates(emptyRefTable("sha1"), updates, "sha1");
  const few = tableOf(gitlabRefs(commits, fewRefs));
  const content = { refs: few, packs, attach: async () => {} };
  const origin = await storage.create("origin.git", { objectFormat: "sha1", head: "refs/heads/main", content }, neverAborted);
  // A large repository has one old table, and two newer ones whose names lie all over it.
  const all = gitlabRefs(commits, refs);
  const oldest = tableOf(all.slice(0, refs * 0.98));
  for (let i = 0; i < repositories; i++) {
    await storage.fork({ path: `few${i}.git`, source: origin, refs: few }, neverAborted);
    let generation = await storage.fork({ path: `many${i}.git`, source: origin, refs: oldest }, neverAborted);
    for (const updates of [all.slice(refs * 0.98, refs * 0.998), all.slice(refs * 0.998)]) {
      const push = { path: generation.path, base: generation, updates, atomic: true, packs: [], disconnected: async () => [] };
      ({ generation } = await storage.publish(push, neverAborted));
    }
  }
}

/** `main`, nine other branches, and a keep-around ref and a merge-request ref for each commit. */
function gitlabRefs(commits: readonly string[], count: number): readonly RefUpdate[] {
  const oldOid = zeroOid("sha1");
  return Array.from({ length: count }, (_, at) => {
    const newOid = commits.at(at === 0 ? -1 : at >> 1) as string;
    const internal = at % 2 === 0 ? `keep-around/${newOid}` : `merge-requests/${at >> 1}/head`;
    return { ref: `refs/${at === 0 ? "heads/main" : at < 10 ? `heads/topic${at}` : internal}`, oldOid, newOid };
  });
}
