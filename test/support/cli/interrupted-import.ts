import { join } from "node:path";
import { expect } from "vitest";
import { GitalyClient } from "../../../src/client/index.ts";
import { until } from "../base/until.ts";
import { ScratchCluster } from "../cluster/scratch-cluster.ts";
import { git, runGit } from "../git/stock-git.ts";
import { type GitalyCommand, startCommand } from "../server/gitaly-process.ts";
import { makeImportTree } from "./import-tree.ts";

export interface InterruptedImport {
  readonly small: number;
  readonly bigMiB: number;
  /** How many of the small repositories are cloned and checked by `git fsck`; the refs of all are compared. */
  readonly checked: number;
}

/** Imports a tree with the real program, stops it by Ctrl-C and by `kill -9`, lets it end, and compares everything. */
export async function importInterrupted({ small, bigMiB, checked }: InterruptedImport): Promise<void> {
  await using cluster = new ScratchCluster();
  const node = await cluster.start("n1");
  const { facts } = node;
  const root = join(cluster.root, "source", "tree");
  const tree = await makeImportTree(root, { small, bigMiB });
  await using client = new GitalyClient({ addresses: facts.grpc });
  const start = () =>
    startCommand(["repo", "import", root, "--json", "--addr", `http://${facts.grpc}`], { XDG_STATE_HOME: join(cluster.root, "state") });

  /** Waits until the repository is there, or the import has ended by mistake. */
  const arrival = async (path: string, importing: GitalyCommand) => {
    const repository = { storageName: "default", relativePath: path };
    await until(
      `${path} is imported`,
      async () => {
        if ((await client.repository.repositoryExists({ repository })).exists) return true;
        if (importing.child.exitCode !== null) throw new Error(`the import ended early: ${importing.output.stderr}`);
        return false;
      },
      600_000,
    );
  };
  const paths = tree.paths.filter((path) => path !== "big.git");
  const stopped = start();
  await arrival(paths[Math.floor(small / 4)] as string, stopped);
  stopped.child.kill("SIGINT");
  expect(await stopped.ended).toBe(1);
  expect(JSON.parse(stopped.output.stdout)).toMatchObject({ complete: false, failed: 0 });

  const killed = start();
  await arrival(paths[Math.floor(small / 2)] as string, killed);
  killed.child.kill("SIGKILL");
  expect(await killed.ended).toBe("SIGKILL");

  const last = start();
  expect(await last.ended, last.output.stderr).toBe(0);
  const report = JSON.parse(last.output.stdout) as { total: number; unchanged: number };
  expect(report).toMatchObject({ complete: true, total: tree.paths.length, failed: 0 });
  expect(report.unchanged).toBeGreaterThanOrEqual(Math.floor(small / 2) - 8);

  for (const path of tree.paths) {
    const lines: string[] = [];
    const repository = { storageName: "default", relativePath: path };
    for await (const { references } of client.ref.listRefs({ repository, patterns: [Buffer.from("refs/")] })) {
      lines.push(...references.map(({ name, target }) => `${target}\t${name}\n`));
    }
    expect(lines.join(""), path).toBe(tree.refsOf(path));
  }
  const step = Math.max(1, Math.floor(small / checked));
  for (const path of ["big.git", ...paths.filter((_, at) => at % step === 0)]) {
    const clone = join(cluster.root, "clones", path);
    await git("clone", "--quiet", "--mirror", cluster.url(node, path), clone);
    expect(await runGit(["-C", clone, "fsck", "--full", "--strict"]), path).toMatchObject({ code: 0 });
  }
}
