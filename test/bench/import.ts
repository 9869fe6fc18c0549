import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GitalyClient } from "../../src/client/index.ts";
import { makeImportTree } from "../support/cli/import-tree.ts";
import { gitaly, removeDataDirs, startGitaly } from "../support/server/gitaly-process.ts";
import { type Figure, timed } from "./figures.ts";

const atOnce = 4;

/**
 * What somebody waits for who moves a server: `gitaly repo import` beside the shell loop that it replaces, `git push --mirror` of four
 * repositories at a time into repositories that exist already.
 */
export async function benchImport(options: { readonly small: number; readonly bigMiB: number }): Promise<Figure[]> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  try {
    await using node = startGitaly(join(root, "n1"));
    const { grpc, http } = await node.ready();
    await using client = new GitalyClient({ addresses: grpc });
    const sources = { small: join(root, "sources", "small"), big: join(root, "sources", "big") };
    const trees = {
      small: await makeImportTree(sources.small, { small: options.small, bigMiB: 0 }),
      big: await makeImportTree(sources.big, { small: 0, bigMiB: options.bigMiB }),
    };
    const importAll = (source: string) =>
      timed(async () => {
        const args = ["repo", "import", source, "--prefix", "ours", "--jobs", String(atOnce), "--addr", `http://${grpc}`];
        const { code, stderr } = await gitaly(args, { env: { XDG_STATE_HOME: join(root, "state") } });
        if (code !== 0) throw new Error(`gitaly repo import ended with ${code}: ${stderr}`);
      });
    const pushAll = (source: string, paths: readonly string[]) =>
      timed(() => shell(`xargs -P ${atOnce} -I{} git -C '${source}/{}' push --quiet --mirror 'http://${http}/peer/{}'`, paths));

    const figures: Figure[] = [];
    const add = (name: string, unit: string, ours: number, peer: number, aim: string) =>
      figures.push({ name, unit, ours, peer, peerName: "git push --mirror", ratio: ours / peer, aim });
    for (const paths of [trees.small.paths, trees.big.paths]) {
      for (const path of paths)
        await client.repository.createRepository({ repository: { storageName: "default", relativePath: `peer/${path}` } });
    }
    const perRepository = (ms: number) => ms / options.small;
    const first = [await importAll(sources.small), await pushAll(sources.small, trees.small.paths)] as const;
    add(`${options.small} small, each`, "ms", perRepository(first[0]), perRepository(first[1]), "<= 1");
    const again = [await importAll(sources.small), await pushAll(sources.small, trees.small.paths)] as const;
    add("the same, unchanged, each", "ms", perRepository(again[0]), perRepository(again[1]), "<= 0.2");
    const big = [await importAll(sources.big), await pushAll(sources.big, trees.big.paths)] as const;
    add(`one of ${options.bigMiB} MiB`, "s", big[0] / 1000, big[1] / 1000, "<= 1.1");
    return figures;
  } finally {
    await removeDataDirs(root);
  }
}

/** Runs a command with a line of input for each path. */
async function shell(command: string, lines: readonly string[]): Promise<void> {
  const child = spawn("/bin/sh", ["-c", command], { stdio: ["pipe", "inherit", "inherit"] });
  child.stdin.end(lines.map((line) => `${line}\n`).join(""));
  const [code] = (await once(child, "exit")) as [number | null];
  if (code !== 0) throw new Error(`the command ended with ${code}: ${command}`);
}
