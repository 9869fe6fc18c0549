import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { GitalyClient } from "../../src/client/index.ts";
import { readAll } from "../support/base/read-all.ts";
import { makeHistory } from "../support/git/history.ts";
import { git } from "../support/git/stock-git.ts";
import { removeDataDirs, startGitaly, startServe } from "../support/server/gitaly-process.ts";
import { type Figure, median, pairwise, timed } from "./figures.ts";

const repository = { storageName: "default", relativePath: "bench/app.git" };

/** Calls of one client, one after the other, to a node of a cluster and to a node that serves the same repository from a plain disk. */
export async function benchReads(options: { commits: number; calls: number; rounds: number }): Promise<Figure[]> {
  const root = mkdtempSync(join(tmpdir(), "bench-"));
  const source = join(root, "source");
  const storage = join(root, "storage");
  makeHistory(source, options.commits);
  mkdirSync(join(storage, "bench"), { recursive: true });
  await git("clone", "--quiet", "--mirror", source, join(storage, repository.relativePath));
  const configFile = join(root, "standalone.toml");
  writeFileSync(configFile, `[[storage]]\nname = "default"\npath = ${JSON.stringify(storage)}\n`);
  try {
    await using clustered = startGitaly(join(root, "n1"));
    await using standalone = startServe(join(root, "n2"), [configFile, "--listen-addr", "127.0.0.1:0", "--http-addr", "127.0.0.1:0"]);
    const { grpc, http } = await clustered.ready();
    await using ours = new GitalyClient({ addresses: `grpc://${grpc}` });
    await using peer = new GitalyClient({ addresses: `grpc://${(await standalone.ready()).grpc}` });
    await ours.repository.createRepository({ repository });
    await git("-C", source, "push", "--quiet", `http://${http}/${repository.relativePath}`, "--all");

    const both = (call: (client: GitalyClient) => Promise<unknown>) => {
      const typical = (client: GitalyClient) => async () => {
        const times: number[] = [];
        for (let i = 0; i < options.calls; i++) times.push(await timed(() => call(client)));
        return median(times);
      };
      return pairwise(options.rounds, typical(ours), typical(peer));
    };
    const common = { unit: "ms", peerName: "on a plain disk", aim: "none" };
    const findCommit = await both((client) => client.commit.findCommit({ repository, revision: Buffer.from("main") }));
    const listRefs = await both((client) => readAll(client.ref.listRefs({ repository, patterns: [Buffer.from("refs/")] })));
    return [
      { name: "FindCommit, p50", ...common, ...findCommit },
      { name: "ListRefs, p50", ...common, ...listRefs },
    ];
  } finally {
    await removeDataDirs(root);
  }
}
