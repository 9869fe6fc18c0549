import { createReadStream } from "node:fs";
import { join } from "node:path";
import { simRandom } from "../../support/base/sim-random.ts";
import { makeHistory } from "../../support/git/history.ts";
import { git } from "../../support/git/stock-git.ts";
import type { ApiServer } from "./api-server.ts";
import { Samples } from "./samples.ts";

/** Bundles a repository below `root`, and samples it. Default: a synthetic one of 1,000 commits. */
export async function prepareSource(root: string, repo: string | undefined): Promise<{ samples: Samples; bundle: string }> {
  const [source, bundle] = [join(root, "source.git"), join(root, "bundle")];
  if (repo === undefined) makeHistory(join(root, "synthetic"), 1000);
  await git("clone", "--quiet", "--bare", "--shared", repo ?? join(root, "synthetic"), source);
  await git("-C", source, "bundle", "create", "--quiet", bundle, "HEAD", "--branches", "--tags");
  return { samples: await Samples.of(source, simRandom(1)), bundle };
}

/** Creates the repository on a server, and optimizes it. */
export async function load(server: ApiServer, bundle: string): Promise<void> {
  async function* requests(): AsyncGenerator<object> {
    yield { repository: server.repository };
    for await (const data of createReadStream(bundle, { highWaterMark: 1024 * 1024 })) yield { data };
  }
  await server.stream("RepositoryService/CreateRepositoryFromBundle", requests());
  await server.call("RepositoryService/OptimizeRepository", { strategy: "STRATEGY_EAGER" });
}
