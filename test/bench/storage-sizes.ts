import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { neverAborted } from "../../src/base/index.ts";
import { GitalyClient } from "../../src/client/index.ts";
import { fileOfKey } from "../../src/storage/drivers/filesystem-layout.ts";
import { type GitalyProcess, removeDataDirs, startGitaly } from "../support/gitaly-process.ts";
import { makeHistory } from "../support/history.ts";
import { MemoryObjectStore } from "../support/memory-object-store.ts";
import { createRefs } from "../support/raw-push.ts";
import { provenStorage } from "../support/scratch-storage.ts";
import { git } from "../support/stock-git.ts";
import { type Figure, median, pairwise, timed } from "./figures.ts";

const named = (relativePath: string) => ({ storageName: "default", relativePath });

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

/** A fork of a large repository. */
export async function* benchForks(options: { readonly mib: number; readonly rounds: number }): AsyncGenerator<Figure> {
  await using scene = await startScene();
  const { client, source, url } = scene;
  await git("init", "--quiet", "--initial-branch=main", source);
  for (let i = 0; i < options.mib; i++) writeFileSync(join(source, `file${i}`), randomBytes(2 ** 20));
  await git("-C", source, "add", ".");
  await git("-C", source, "commit", "--quiet", "-m", "large");
  await client.repository.createRepository({ repository: named("large.git") });
  await git("-C", source, "push", "--quiet", url("large.git"), "main");
  const times: number[] = [];
  const before = scene.storedBytes();
  for (let round = 0; round <= options.rounds; round++) {
    const fork = { repository: named(`fork${round}.git`), sourceRepository: named("large.git") };
    times.push(await timed(() => client.repository.createFork(fork)));
  }
  const stored = (scene.storedBytes() - before) / times.length;
  yield {
    name: `fork, ${options.mib} MiB`,
    unit: "ms",
    ours: median(times.slice(1)),
    peer: 50,
    peerName: "limit",
    ratio: undefined,
    aim: "<= 50 ms",
  };
  yield { name: "  stored for one fork", unit: "B", ours: stored, peer: 4096, peerName: "limit", ratio: undefined, aim: "<= 4 KiB" };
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

interface Scene extends AsyncDisposable {
  readonly root: string;
  readonly source: string;
  readonly client: GitalyClient;
  url(path: string): string;
  storedBytes(): number;
  residentMb(): number;
  /** Resolves when the node's catalog has every repository of the store. */
  catalogFilled(): Promise<void>;
  /** Stops the node and resolves when it serves again. */
  restart(): Promise<void>;
}

/** A node on a directory store that has `repositories` already. */
async function startScene(repositories = 0): Promise<Scene> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  const store = join(root, "objects");
  mkdirSync(store, { mode: 0o700 });
  await fillStore(store, repositories);
  const start = () => startGitaly(join(root, "node"), ["--object-storage", pathToFileURL(store).href]);
  let node: GitalyProcess = start();
  const facts = await node.ready();
  const client = new GitalyClient({ addresses: [`http://${facts.grpc}`] });
  return {
    root,
    source: join(root, "source"),
    client,
    url: (path) => `http://${facts.http}/${path}`,
    storedBytes: () => sizeOf(store),
    residentMb: () => Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${node.child.pid}/status`, "latin1"))?.[1]) / 1000,
    catalogFilled: async () => {
      // A gauge without a number means that no comparison with the store has ended yet.
      while (!/^gitaly_cluster_catalog_reconcile_age_seconds \d/m.test(await (await fetch(`http://${facts.http}/metrics`)).text()))
        await delay(200);
    },
    restart: async () => {
      await node.stop();
      node = start();
      await node.ready();
    },
    [Symbol.asyncDispose]: async () => {
      await client.close();
      await node[Symbol.asyncDispose]();
      rmSync(store, { recursive: true });
      await removeDataDirs(root);
    },
  };
}

/** Lets the storage create repositories in memory, and writes them to the directory without waiting for the disk each time. */
async function fillStore(dir: string, count: number): Promise<void> {
  // A store in memory looks at all its keys for each request, so it holds only some of the repositories.
  for (let from = 0; from < count; from += 200) {
    const memory = new MemoryObjectStore({ now: Date.now });
    await using storage = provenStorage(memory);
    for (let i = from; i < Math.min(count, from + 200); i++) {
      await storage.create(`group${i % 1000}/repository${i}.git`, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
    }
    for (const [key, { bytes }] of memory.objects) {
      const file = fileOfKey(dir, key);
      mkdirSync(dirname(file), { recursive: true });
      writeFileSync(file, bytes);
    }
  }
}

function sizeOf(dir: string): number {
  return readdirSync(dir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, entry) => sum + statSync(join(entry.parentPath, entry.name)).size, 0);
}
