import { join } from "node:path";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { type Figure, pairwise, timed } from "./figures.ts";
import { named, type Scene, startScene } from "./storage-scene.ts";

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
