import { join } from "node:path";
import { makeHistory } from "../support/history.ts";
import { createRefs } from "../support/raw-push.ts";
import { git } from "../support/stock-git.ts";
import { type Figure, pairwise, timed } from "./figures.ts";
import { named, type Scene, startScene } from "./storage-scene.ts";

/** What one push of one commit costs in a repository of many refs, beside one of ten. */
export async function* benchRefs(options: { readonly refs: number; readonly rounds: number }): AsyncGenerator<Figure> {
  await using scene = await startScene();
  const { client, source, url } = scene;
  makeHistory(source, 10);
  const tip = (await git("-C", source, "rev-parse", "main")).trim();
  for (const [path, count] of [
    ["few.git", 10],
    ["many.git", options.refs],
  ] as const) {
    await client.repository.createRepository({ repository: named(path) });
    const names = Array.from({ length: count }, (_, i) => `refs/heads/b${String(i).padStart(7, "0")}`);
    for (let at = 0; at < count; at += 90_000) await createRefs(url(path), source, names.slice(at, at + 90_000), tip, at > 0 ? [tip] : []);
  }
  const push = async (path: string, round: number) => {
    const tree = `${tip}^{tree}`;
    const oid = (await git("-C", source, "commit-tree", tree, "-p", tip, "-m", `${path} ${round}`)).trim();
    return await timed(() => createRefs(url(path), source, [`refs/heads/new${round}`], oid, [tip]));
  };
  const before = scene.storedBytes();
  const pair = await pairwise(
    options.rounds,
    (round) => push("many.git", round),
    (round) => push("few.git", round),
  );
  const stored = (scene.storedBytes() - before) / (2 * (options.rounds + 1));
  yield { name: `push, ${options.refs} refs`, unit: "ms", ...pair, peerName: "10 refs", aim: "<= 1.3" };
  yield { name: "  stored for one push", unit: "B", ours: stored, peer: 65_536, peerName: "limit", ratio: undefined, aim: "< 64 KiB" };
}

/** What one repository costs in a store of many, beside the same in a store of few. Both nodes know their catalog when the first round begins. */
export async function* benchManyRepositories(options: {
  readonly few: number;
  readonly many: number;
  readonly rounds: number;
}): AsyncGenerator<Figure> {
  await using few = await startScene(options.few);
  await using many = await startScene(options.many);
  makeHistory(few.source, 50);
  const peerName = `${options.few} repositories`;
  const compared = async (name: string, rounds: number, work: (scene: Scene, round: number) => Promise<unknown>): Promise<Figure> => {
    const pair = await pairwise(
      rounds,
      (round) => timed(() => work(many, round)),
      (round) => timed(() => work(few, round)),
    );
    return { name: `${name}, among ${options.many}`, unit: "ms", ...pair, peerName, aim: "<= 1.2" };
  };
  await Promise.all([few.catalogFilled(), many.catalogFilled()]);
  const path = (round: number) => `bench/r${round}.git`;
  yield await compared("create", options.rounds, ({ client }, round) =>
    client.repository.createRepository({ repository: named(path(round)) }),
  );
  yield await compared("push", options.rounds, ({ url }, round) => git("-C", few.source, "push", "--quiet", url(path(round)), "main"));
  yield await compared("clone", options.rounds, ({ url, root }, round) =>
    git("clone", "--quiet", "--bare", url(path(round)), join(root, `clone${round}`)),
  );
  const memory = { ours: many.residentMb(), peer: few.residentMb() };
  yield { name: `memory, among ${options.many}`, unit: "MB", ...memory, peerName, ratio: undefined, aim: "100 MB more" };
  yield await compared("restart", Math.min(5, options.rounds), (scene) => scene.restart());
}
