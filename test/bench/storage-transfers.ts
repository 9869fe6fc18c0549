import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { makeHistory } from "../support/git/history.ts";
import { startHttpBackend } from "../support/git/http-backend.ts";
import { git } from "../support/git/stock-git.ts";
import { gitaly, removeDataDirs, startGitaly, withoutKeptAnswers } from "../support/server/gitaly-process.ts";
import { radosgwMissing, startRadosgw } from "../support/storage/radosgw.ts";
import { type Figure, pairwise, timed } from "./figures.ts";

const path = "bench/app.git";

/**
 * What a user of stock git waits for at a node that owns the repository, beside git's http-backend on a plain one: a push of one commit, a clone
 * from a filled cache, and one from an empty cache.
 */
export async function* benchTransfers(options: { readonly commits: number; readonly rounds: number }): AsyncGenerator<Figure> {
  yield* measure("directory", options, [], {}, "<= 1.0");
  if (radosgwMissing() !== undefined) return;
  await using rados = await startRadosgw();
  const url = new URL(rados.url);
  [url.username, url.password] = ["", ""];
  const env = { AWS_ACCESS_KEY_ID: rados.accessKey, AWS_SECRET_ACCESS_KEY: rados.secretKey };
  yield* measure("radosgw", options, ["--object-storage", url.href], env, "<= 1.1");
}

async function* measure(
  store: string,
  options: { readonly commits: number; readonly rounds: number },
  args: readonly string[],
  env: Readonly<Record<string, string>>,
  pushAim: string,
): AsyncGenerator<Figure> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  const source = join(root, "source");
  makeHistory(source, options.commits);
  mkdirSync(join(root, "stock", "bench"), { recursive: true });
  await git("clone", "--quiet", "--bare", source, join(root, "stock", path));
  try {
    await using stock = await startHttpBackend(join(root, "stock"));
    await using node = startGitaly(join(root, "node"), args, { ...withoutKeptAnswers, ...env });
    const { http, grpc } = await node.ready();
    await gitaly(["repo", "create", path, "--addr", `http://${grpc}`]);
    const urls = { ours: `http://${http}/${path}`, peer: `${stock.url}/${path}` };
    await git("-C", source, "push", "--quiet", urls.ours, "main");
    const both = (work: (url: string, label: string, round: number) => Promise<unknown>) =>
      pairwise(
        options.rounds,
        (round) => timed(() => work(urls.ours, "ours", round)),
        (round) => timed(() => work(urls.peer, "peer", round)),
      );
    const commit = async (label: string, round: number) => {
      writeFileSync(join(source, "pushed"), `${label} ${round}`);
      await git("-C", source, "add", "pushed");
      await git("-C", source, "commit", "--quiet", "--message", `${label} ${round}`);
    };
    const clone = (url: string, name: string) => git("clone", "--quiet", "--bare", url, join(root, name));
    const push = await pairwise(
      options.rounds,
      async (round) => {
        await commit("ours", round);
        return await timed(() => git("-C", source, "push", "--quiet", urls.ours, "HEAD:refs/heads/main"));
      },
      async (round) => {
        await commit("peer", round);
        return await timed(() => git("-C", source, "push", "--quiet", urls.peer, "HEAD:refs/heads/main"));
      },
    );
    const peerName = "git http-backend";
    yield { name: `push of one commit, ${store}`, unit: "ms", ...push, peerName, aim: pushAim };
    const warm = await both((url, label, round) => clone(url, `warm-${label}-${round}`));
    yield { name: `clone, ${store}`, unit: "ms", ...warm, peerName, aim: "<= 1.1" };

    // The files of a repository are fetched once. The peer is a copy of as many bytes, and then a clone from the filled cache.
    const artifacts = join(root, "node", "cache", "artifacts");
    const cold = await pairwise(
      options.rounds,
      async (round) => {
        rmSync(join(root, "node", "cache"), { recursive: true, force: true });
        return await timed(() => clone(urls.ours, `cold-${round}`));
      },
      async (round) => {
        const copied = await timed(() => cpSync(artifacts, join(root, `copy-${round}`), { recursive: true }));
        return copied + (await timed(() => clone(urls.ours, `filled-${round}`)));
      },
    );
    yield { name: `clone, empty cache, ${store}`, unit: "ms", ...cold, peerName: "copy and warm clone", aim: "<= 1.3" };
  } finally {
    await removeDataDirs(root);
  }
}
