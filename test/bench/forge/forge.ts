import { randomUUID } from "node:crypto";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { git } from "../../support/git/stock-git.ts";
import { startPermissiveGitlab } from "../../support/hooks/stub-gitlab.ts";
import { removeDataDirs, startGitaly } from "../../support/server/gitaly-process.ts";
import type { Figure } from "../figures.ts";
import { ApiServer } from "./api-server.ts";
import { compareRows, gitBaseline, serverBaseline } from "./compare.ts";
import { readRows } from "./read-rows.ts";
import { load, prepareSource } from "./setup.ts";
import { transferRows } from "./transfer-rows.ts";

export interface ForgeOptions {
  /** A Git repository, which is only read. Default: a synthetic one of 1,000 commits. */
  readonly repo?: string | undefined;
  /** A running server with Gitaly's API and a storage `default`. Default: stock git on a fully optimized copy. */
  readonly peer?: { readonly address: string; readonly token: string } | undefined;
  /** Only rows with this in their name. Default: all. */
  readonly only?: string | undefined;
  /** At most so many trials per row, and as many to warm up. Default: no limit. */
  readonly maxTrials?: number;
}

/** The requests of a forge, with varying arguments, to one node on a directory store and to a peer. Errors: if their responses differ. */
export async function* benchForge({ repo, peer, only = "", maxTrials = Number.POSITIVE_INFINITY }: ForgeOptions): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  const relativePath = `bench/${randomUUID()}.git`;
  try {
    const { samples, bundle } = await prepareSource(root, repo);
    const rows = [...readRows(samples), ...transferRows(samples)]
      .filter(({ name }) => name.includes(only))
      .map((row) => ({ ...row, count: Math.min(row.count, maxTrials), warmUp: Math.min(row.warmUp ?? row.count, maxTrials) }));

    // Gitaly asks GitLab about every write, so the node does too.
    const secret = randomUUID();
    await using gitlab = await startPermissiveGitlab(secret);
    const hooks = peer && { GITALY_GITLAB_URL: gitlab.url, GITALY_GITLAB_SECRET: secret };
    await using node = startGitaly(join(root, "node"), [], { GITALY_AUTH_TOKEN: secret, ...hooks });
    using ours = new ApiServer((await node.ready()).grpc, secret, relativePath);
    await load(ours, bundle);
    if (peer === undefined) return yield* compareRows(rows, ours, gitBaseline(await optimizedCopy(bundle, join(root, "baseline.git"))));
    using other = new ApiServer(peer.address, peer.token, relativePath);
    await load(other, bundle);
    try {
      yield* compareRows(rows, ours, serverBaseline(other));
    } finally {
      await other.call("RepositoryService/RemoveRepository", {});
    }
  } finally {
    await removeDataDirs(root);
  }
}

async function optimizedCopy(bundle: string, dir: string): Promise<string> {
  await git("clone", "--quiet", "--bare", bundle, dir);
  await git("-C", dir, "-c", "pack.writeReverseIndex=true", "repack", "-adq", "--write-bitmap-index");
  await git("-C", dir, "commit-graph", "write", "--reachable", "--changed-paths", "--no-progress");
  return dir;
}
