import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { hugeFileCompliance } from "../compliance/huge-file.ts";
import { nodeCommand } from "../support/cli/node-command.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { GitLfsUser, gitLfsMissing } from "../support/lfs/git-lfs.ts";
import { withoutDatabase } from "../support/server/gitaly-process.ts";

const cluster = new ScratchCluster(withoutDatabase);
afterAll(async () => await cluster[Symbol.asyncDispose]());

hugeFileCompliance("a directory store", cluster, () => cluster.start("n1"));

test.skipIf(gitLfsMissing() !== undefined)(
  "another node, a fork and a restored repository have the large files, whatever becomes of the source",
  async () => {
    const node = cluster.nodes[0] ?? (await cluster.start("n1"));
    const repo = async (...args: string[]) => {
      const { code, stdout, stderr } = await nodeCommand(node.facts.grpc, ["repo", ...args]);
      if (code !== 0) throw new Error(`gitaly repo ${args.join(" ")} failed: ${stderr}`);
      return stdout;
    };
    const user = new GitLfsUser(join(cluster.root, "grace"), "grace");
    const source = join(cluster.root, "family");
    const hasFile = async (path: string, clone: string, asked = node) => {
      await user.git(cluster.root, "clone", "--quiet", cluster.url(asked, path), join(cluster.root, clone));
      return readFileSync(join(cluster.root, clone, "a.bin")).equals(readFileSync(join(source, "a.bin")));
    };
    await repo("create", "family.git");
    await user.init(source, cluster.url(node, "family.git"));
    await user.commit(source, "a.bin", randomBytes(100_000));
    await user.git(source, "push", "--quiet", "origin", "main");
    expect(await hasFile("family.git", "other-clone", await cluster.start("n2"))).toBe(true);
    await repo("fork", "family.git", "fork.git");
    await repo("rm", "family.git", "--yes");
    await repo("gc", "fork.git", "--now");
    expect(await hasFile("fork.git", "fork-clone")).toBe(true);
    await repo("restore", "family.git", "--generation", "2");
    await repo("gc", "family.git", "--now");
    expect(await hasFile("family.git", "restored-clone")).toBe(true);
  },
);
