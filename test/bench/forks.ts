import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { type Figure, median, timed } from "./figures.ts";
import { named, type Scene, startScene } from "./storage-scene.ts";

interface ForksOptions {
  /** A repository to import. Its `refs/pull` become merge-request refs. Default: a synthetic one of `mib`. */
  readonly repo?: string | undefined;
  readonly mib: number;
  readonly rounds: number;
}

const source = "source.git";

/** What an import stores, and what a fork then costs while refs come and go as they do under a forge. */
export async function* benchForks({ repo, mib, rounds }: ForksOptions): AsyncGenerator<Figure> {
  await using scene = await startScene();
  const work = join(scene.root, "work.git");
  await git("clone", "--quiet", "--mirror", "--shared", repo ?? (await syntheticRepository(scene.source, mib)), work);
  const inWork = async (...args: string[]) => (await git("-C", work, ...args)).trim();
  const push = (...refspecs: string[]) => inWork("push", "--quiet", scene.url(source), ...refspecs);
  const commit = (message: string) => inWork("commit-tree", "-p", "HEAD", "-m", message, "HEAD^{tree}");
  const head = await inWork("symbolic-ref", "HEAD");
  const squashed = await commit("a topic");

  await scene.client.repository.createRepository({
    repository: named(source),
    defaultBranch: Buffer.from(head.slice("refs/heads/".length)),
  });
  const imported = ["refs/heads/*:refs/heads/*", "refs/tags/*:refs/tags/*", "refs/pull/*:refs/merge-requests/*"];
  await push(...imported, `${squashed}:refs/heads/squashed`, `${squashed}:refs/merge-requests/0/head`);
  await scene.compacted();
  const sizeBytes = 1024 * Number((await scene.client.repository.repositorySize({ repository: named(source) })).size);
  const percent = (name: string, bytes: number, limit: number): Figure => {
    return { name, unit: "%", ours: (100 * bytes) / sizeBytes, peer: limit, peerName: "limit", ratio: undefined, aim: `<= ${limit} %` };
  };
  yield percent(`stored by an import of ${Math.round(sizeBytes / 1e6)} MB`, scene.storedBytes(), 110);

  let count = 0;
  async function* forks(name: string): AsyncGenerator<Figure> {
    const { ms, bytes } = await measureForks(scene, rounds, () => `fork${count++}.git`);
    yield percent(`stored by a fork, ${name}`, bytes, 5);
    yield { name: "  its time", unit: "ms", ours: ms, peer: 2000, peerName: "limit", ratio: undefined, aim: "<= 2 s" };
  }
  await push(`${await commit("a test merge")}:refs/keep-around/1`);
  yield* forks("with merge-request and keep-around refs");
  await push(`${await commit("a squashed topic")}:${head}`, `${squashed}:refs/keep-around/2`, ":refs/heads/squashed");
  yield* forks("after a squash-merged branch was deleted");
}

/** The median time and the mean upload, with what compaction uploads for the fork afterwards. */
async function measureForks(scene: Scene, rounds: number, nextPath: () => string): Promise<{ ms: number; bytes: number }> {
  await scene.compacted();
  const before = scene.storedBytes();
  const times: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const repository = named(nextPath());
    times.push(await timed(() => scene.client.repository.createFork({ repository, sourceRepository: named(source) })));
    await scene.client.repository.optimizeRepository({ repository });
    await scene.compacted();
  }
  return { ms: median(times), bytes: (scene.storedBytes() - before) / rounds };
}

async function syntheticRepository(dir: string, mib: number): Promise<string> {
  makeHistory(dir, 600);
  for (let i = 0; i < mib; i++) writeFileSync(join(dir, `file${i}`), randomBytes(2 ** 20));
  await git("-C", dir, "add", "file*");
  await git("-C", dir, "commit", "--quiet", "-m", "large");
  return dir;
}
