import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GitalyClient } from "../../src/client/index.ts";
import { git } from "../support/git/stock-git.ts";
import { removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import { startEarlierNode } from "./earlier-node.ts";
import { type Figure, median, timed } from "./figures.ts";

export interface CreatesOptions {
  /** Repositories that each side creates, for each number of callers. */
  readonly repositories: number;
  readonly callers: readonly number[];
  /** A checkout whose node is the peer. Default: `git init`. */
  readonly before?: string | undefined;
}

interface Created {
  readonly perSecond: number;
  readonly medianMs: number;
}

const rounds = 5;

/** New repositories on a node, where they survive a power failure, beside `git init` on the same disk, where they may not. */
export async function* benchCreates(
  { repositories, callers, before }: CreatesOptions,
  env: Record<string, string> = {},
): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    await using node = startGitaly(join(root, "node"), [], env);
    await using client = new GitalyClient({ addresses: (await node.ready()).grpc });
    await using earlier = before === undefined ? undefined : startEarlierNode(before, join(root, "earlier"));
    await using earlierClient = earlier && new GitalyClient({ addresses: (await earlier.ready()).grpc });
    const init = (name: string) => git("init", "--quiet", "--bare", join(root, `${name}.git`));
    const sides = { ours: creator(client), peer: earlierClient ? creator(earlierClient) : init };
    for (const count of callers) {
      const pairs: { readonly ours: Created; readonly peer: Created }[] = [];
      for (let round = 0; round <= rounds; round++) {
        const run = (side: keyof typeof sides) => createAll(sides[side], `at${count}-${round}`, Math.ceil(repositories / rounds), count);
        const pair = { ours: await run("ours"), peer: await run("peer") };
        if (round > 0) pairs.push(pair);
      }
      const aims = count === 1 ? ["none", "<= 10 ms"] : [">= 300 /s", "none"];
      const of = (key: keyof Created) => ({
        ours: median(pairs.map(({ ours }) => ours[key])),
        peer: median(pairs.map(({ peer }) => peer[key])),
        ratio: median(pairs.map(({ ours, peer }) => ours[key] / peer[key])),
        peerName: earlier ? "before" : "git init",
      });
      yield { name: `create, ${count} at once`, unit: "/s", ...of("perSecond"), aim: aims[0] as string };
      yield { name: "  median time", unit: "ms", ...of("medianMs"), aim: aims[1] as string };
    }
  } finally {
    await removeDataDirs(root);
  }
}

function creator(client: GitalyClient) {
  return (name: string) => client.repository.createRepository({ repository: { storageName: "default", relativePath: `${name}.git` } });
}

async function createAll(create: (name: string) => Promise<unknown>, prefix: string, count: number, callers: number): Promise<Created> {
  const times: number[] = [];
  let next = 0;
  const caller = async () => {
    while (next < count) times.push(await timed(() => create(`${prefix}-${next++}`)));
  };
  const ms = await timed(() => Promise.all(Array.from({ length: callers }, caller)));
  return { perSecond: (1000 * count) / ms, medianMs: median(times) };
}
