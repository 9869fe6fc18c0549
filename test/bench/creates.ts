import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GitalyClient } from "../../src/client/index.ts";
import { removeDataDirs, startGitaly } from "../support/gitaly-process.ts";
import { git } from "../support/stock-git.ts";
import { type Figure, median, timed } from "./figures.ts";

export interface CreatesOptions {
  /** Repositories that each side creates, for each number of callers. */
  readonly repositories: number;
  readonly callers: readonly number[];
}

interface Created {
  readonly perSecond: number;
  readonly medianMs: number;
}

/** New repositories on a node, where they survive a power failure, beside `git init` on the same disk, where they may not. */
export async function* benchCreates({ repositories, callers }: CreatesOptions, env: Record<string, string> = {}): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    await using node = startGitaly(join(root, "node"), [], env);
    await using client = new GitalyClient({ addresses: (await node.ready()).grpc });
    const sides = {
      ours: (name: string) => client.repository.createRepository({ repository: { storageName: "default", relativePath: `${name}.git` } }),
      peer: (name: string) => git("init", "--quiet", "--bare", join(root, `${name}.git`)),
    };
    for (const count of callers) {
      await createAll(sides.ours, `warm${count}`, 50, count);
      const ours = await createAll(sides.ours, `at${count}`, repositories, count);
      const peer = await createAll(sides.peer, `at${count}`, repositories, count);
      const common = { peerName: "git init" };
      const aims = count === 1 ? ["none", "<= 10 ms"] : [">= 300 /s", "none"];
      const of = (key: keyof Created) => ({ ours: ours[key], peer: peer[key], ratio: ours[key] / peer[key], ...common });
      yield { name: `create, ${count} at once`, unit: "/s", ...of("perSecond"), aim: aims[0] as string };
      yield { name: "  median time", unit: "ms", ...of("medianMs"), aim: aims[1] as string };
    }
  } finally {
    await removeDataDirs(root);
  }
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
