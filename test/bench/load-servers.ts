import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { GitalyClient } from "../../src/client/index.ts";
import { git } from "../support/git/stock-git.ts";
import { nodePids, removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import { startRadosgw } from "../support/storage/radosgw.ts";
import { type LoadOptions, type LoadResult, repositoryPaths, runLoad } from "./load.ts";

export interface OursOptions {
  readonly processes?: number;
  readonly store?: "directory" | "radosgw";
}

/** Measures a node of ours, and then git's http-backend on plain repositories. */
export async function* loadOurs(
  options: LoadOptions,
  { processes = 1, store = "directory" }: OursOptions = {},
): AsyncGenerator<LoadResult> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    await using rados = store === "radosgw" ? await startRadosgw() : undefined;
    const env: Record<string, string> = rados ? { GITALY_OBJECT_STORAGE_URL: rados.url } : {};
    await using node = startGitaly(join(root, "node"), ["--processes", String(processes)], env);
    const { http, grpc, pid } = await node.ready();
    await using client = new GitalyClient({ addresses: grpc });
    for (const relativePath of repositoryPaths(options)) {
      await client.repository.createRepository({ repository: { storageName: "default", relativePath } });
    }
    const result = await runLoad(options, {
      name: store === "directory" ? "ours" : `ours on ${store}`,
      url: `http://${http}`,
      pid,
      nodePids: nodePids(node.dataDir),
    });
    const { pushes, records } = await committedPushes(`http://${http}`);
    yield { ...result, pushesPerRecord: processes === 1 ? pushes / records : undefined };
    await node.stop();
    yield await loadPlain(options, join(root, "plain"));
  } finally {
    await removeDataDirs(root);
  }
}

/** How many pushes the node at `url` has committed, and in how many records. */
export async function committedPushes(url: string): Promise<{ readonly pushes: number; readonly records: number }> {
  const metrics = await (await fetch(`${url}/metrics`)).text();
  const read = (part: string) => Number(new RegExp(`^gitaly_storage_commit_group_size_${part} (.*)$`, "m").exec(metrics)?.[1]);
  return { pushes: read("sum"), records: read("count") };
}

async function loadPlain(options: LoadOptions, root: string): Promise<LoadResult> {
  mkdirSync(root);
  for (const path of repositoryPaths(options)) await git("init", "--quiet", "--bare", join(root, path));
  const script = fileURLToPath(new URL("http-backend.main.ts", import.meta.url));
  const child = spawn(process.execPath, ["--import", import.meta.resolve("tsx"), script, root], { stdio: ["pipe", "pipe", "inherit"] });
  const exited = once(child, "exit");
  try {
    const { value: url } = (await createInterface({ input: child.stdout })[Symbol.asyncIterator]().next()) as IteratorResult<string>;
    return await runLoad(options, { name: "git http-backend", url, pid: child.pid });
  } finally {
    child.stdin.end();
    await exited;
  }
}
