import { once } from "node:events";
import { get, type IncomingMessage } from "node:http";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { packageRoot } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { pageUrl } from "../../src/http/ui/layout/page-url.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { importFiles } from "../support/git/import-files.ts";
import { git } from "../support/git/stock-git.ts";
import { hostileFiles } from "../support/http/hostile-files.ts";
import { createHostileHistory } from "../support/http/hostile-history.ts";
import { type Figure, median } from "./figures.ts";

const ownPages = ["", "tree/main/src", "blob/main/package.json", "blame/main/package.json", "commits/main", "commit/main"];

/** The pages of this project's own repository when it is warm, and the first view of each page of hostile repositories. */
export async function* benchPages({ rounds }: { readonly rounds: number }): AsyncGenerator<Figure> {
  await using cluster = new ScratchCluster();
  const { facts } = await cluster.start("n1");
  const url = `http://${facts.http}`;
  await using client = new GitalyClient({ addresses: facts.grpc });
  const publish = async (dir: string, relativePath: string) => {
    const repository = { storageName: "default", relativePath };
    await client.repository.createRepository({ repository });
    await git("-C", dir, "push", "--quiet", `${url}/${relativePath}`, "HEAD:refs/heads/main");
    return repository;
  };

  await publish(packageRoot, "own.git");
  for (const path of [...ownPages.map((page) => `/own.git/-/${page}`), "/", "/-/cluster"]) {
    const views: View[] = [];
    for (let round = 0; round < 2 * rounds; round++) views.push(await view(url + path));
    const middle = (key: keyof View) => median(views.slice(rounds).map((one) => one[key]));
    const name = `${path}, ${(middle("bytes") / 1000).toFixed(1)} KB: first byte`;
    yield {
      name,
      unit: "ms",
      ours: middle("firstMs"),
      peer: middle("wholeMs"),
      peerName: "whole page",
      ratio: undefined,
      aim: "<= 50 ms, <= 100 KB",
    };
  }

  for (const [i, [name, { files, opened }]] of Object.entries(hostileFiles).entries()) {
    const dir = join(cluster.root, `hostile-${i}`);
    await importFiles(dir, files());
    const repository = await publish(dir, `hostile-${i}.git`);
    const ofFiles = opened.flatMap((path) => ["blob", "blame"].map((page) => pageUrl(repository, page, "main", path)));
    yield await slowest(name, url, [pageUrl(repository), pageUrl(repository, "commit", "main"), ...ofFiles]);
  }
  await using history = await createHostileHistory();
  const repository = await publish(history.work.dir, "history.git");
  const ofCommits = Object.values(history.commits).map((oid) => pageUrl(repository, "commit", oid));
  yield await slowest("a hostile history", url, [pageUrl(repository, "commits", "main"), ...ofCommits]);
}

interface View {
  readonly firstMs: number;
  readonly wholeMs: number;
  /** Compressed, as browsers get it. */
  readonly bytes: number;
}

async function view(url: string): Promise<View> {
  const startMs = performance.now();
  const [answer] = (await once(get(url, { headers: { "accept-encoding": "gzip" } }), "response")) as [IncomingMessage];
  const firstMs = performance.now() - startMs;
  const { length: bytes } = await buffer(answer);
  if (answer.statusCode !== 200) throw new Error(`${url} answered ${answer.statusCode}`);
  return { firstMs, wholeMs: performance.now() - startMs, bytes };
}

async function slowest(name: string, url: string, paths: readonly string[]): Promise<Figure> {
  const views: View[] = [];
  for (const path of paths) views.push(await view(url + path));
  const most = (key: keyof View) => Math.max(...views.map((one) => one[key]));
  const aim = "<= 1 s, or the page says what it left out";
  return {
    name: `${name}: latest first byte`,
    unit: "ms",
    ours: most("firstMs"),
    peer: most("wholeMs"),
    peerName: "slowest page",
    ratio: undefined,
    aim,
  };
}
