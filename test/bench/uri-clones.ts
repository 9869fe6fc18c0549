import { randomBytes } from "node:crypto";
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { treeProcessorMs } from "../support/base/processor-time.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { rawClone } from "../support/git/uri-clone.ts";
import { reserveAddress } from "../support/network/reserved-port.ts";
import { gitaly, removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import { radosgwMissing, startRadosgw } from "../support/storage/radosgw.ts";
import { type Figure, pairwise, timed } from "./figures.ts";

interface Options {
  readonly mib: number;
  readonly rounds: number;
  /** The clones of a round whose processor time is measured. The kernel counts it in steps of 10 ms. */
  readonly requests: number;
}

const path = "bench/app.git";
const fileBytes = 64 * 1024;
const peerName = "all from the node";

/** What a clone costs if the object store serves the packs, beside one that comes from the node. */
export async function* benchUriClones(options: Options): AsyncGenerator<Figure> {
  const http = await reserveAddress();
  yield* measure("directory", options, ["--http-addr", http], { GITALY_OBJECT_STORAGE_PUBLIC_URL: `http://${http}` });
  if (radosgwMissing() !== undefined) return;
  await using rados = await startRadosgw();
  yield* measure("radosgw", options, [], { GITALY_OBJECT_STORAGE_URL: rados.url, GITALY_OBJECT_STORAGE_PUBLIC_URL: rados.endpoint });
}

async function* measure(
  store: string,
  { mib, rounds, requests }: Options,
  args: readonly string[],
  env: Readonly<Record<string, string>>,
): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    const source = join(root, "source");
    await makeLargeHistory(source, mib);
    await using node = startGitaly(join(root, "node"), args, env);
    const { http, grpc, pid } = await node.ready();
    await gitaly(["repo", "create", path, "--addr", `http://${grpc}`]);
    const url = `http://${http}/${path}`;
    await git("-C", source, "push", "--quiet", url, "--all");

    const clone = async (...config: string[]) => {
      const target = join(root, "clone");
      const ms = await timed(() => git(...config, "clone", "--quiet", "--bare", url, target));
      await rm(target, { recursive: true });
      return ms;
    };
    const withStore = ["-c", "fetch.uriprotocols=http"];
    const times = await pairwise(
      rounds,
      () => clone(...withStore),
      () => clone(),
    );
    yield { name: `clone of ${mib} MiB, ${store}`, unit: "ms", ...times, peerName, aim: "<= 1.0" };

    const sentBy = async (work: () => Promise<unknown>) => {
      const before = await sentBytes(http);
      await work();
      return (await sentBytes(http)) - before;
    };
    const [ours, peer] = [await sentBy(() => clone(...withStore)), await sentBy(() => clone())];
    const isDirect = store === "radosgw";
    yield { name: "through the node", unit: "B", ours, peer, peerName, ratio: ours / peer, aim: isDirect ? "<= 20 KB" : "as many" };

    // Without git's processes the node has no time to do other things meanwhile.
    const processorTime = async (protocols: string) => {
      const beforeMs = treeProcessorMs(pid);
      for (let i = 0; i < requests; i++) await rawClone(url, protocols);
      return (treeProcessorMs(pid) - beforeMs) / requests;
    };
    const processor = await pairwise(
      rounds,
      () => processorTime("http"),
      () => processorTime(""),
    );
    yield { name: "node's CPU time, without downloads", unit: "ms", ...processor, peerName, aim: "<= 15 ms" };
  } finally {
    await removeDataDirs(root);
  }
}

/** A history with files that do not compress. */
async function makeLargeHistory(dir: string, mib: number): Promise<void> {
  makeHistory(dir, 500);
  mkdirSync(join(dir, "large"));
  for (let i = 0; i < (mib * 1024 * 1024) / fileBytes; i++) writeFileSync(join(dir, "large", String(i)), randomBytes(fileBytes));
  await git("-C", dir, "add", "large");
  await git("-C", dir, "commit", "--quiet", "--message", "Add large files");
}

async function sentBytes(http: string): Promise<number> {
  const page = await (await fetch(`http://${http}/metrics`)).text();
  return Number(/^gitaly_cluster_http_sent_bytes_total (\S+)$/m.exec(page)?.[1] ?? 0);
}
