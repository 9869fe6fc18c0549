import { createHash } from "node:crypto";
import { createReadStream, readFileSync } from "node:fs";
import { open } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import type { ClusterNode, ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { GitLfsUser, gitLfsMissing } from "../support/lfs/git-lfs.ts";
import { gitaly } from "../support/server/gitaly-process.ts";

/** More than twice the memory that the node may take for it. */
const fileBytes = 320 * 2 ** 20;

/** Writes a huge file whose blocks differ, and returns its SHA-256. */
async function writeHugeFile(file: string): Promise<string> {
  const hash = createHash("sha256");
  const block = Buffer.alloc(4 * 2 ** 20, "block");
  await using handle = await open(file, "w");
  for (let written = 0; written < fileBytes; written += block.length) {
    block.writeBigUInt64LE(BigInt(written));
    hash.update(block);
    await handle.write(block);
  }
  return hash.digest("hex");
}

async function sha256(file: string): Promise<string> {
  const hash = createHash("sha256");
  for await (const chunk of createReadStream(file, { highWaterMark: 2 ** 20 })) hash.update(chunk as Uint8Array);
  return hash.digest("hex");
}

/** The most memory that a process has used so far, in bytes. */
function peakMemory({ facts }: ClusterNode): number {
  return Number(/VmHWM:\s+(\d+) kB/.exec(readFileSync(`/proc/${facts.pid}/status`, "latin1"))?.[1]) * 1024;
}

/** A huge file through git-lfs, as a test. `start` starts the first node of `cluster`. */
export function hugeFileCompliance(name: string, cluster: ScratchCluster, start: () => Promise<ClusterNode>): void {
  describe.skipIf(gitLfsMissing() !== undefined)(`a file of 320 MiB in ${name}`, () => {
    test("is pushed and cloned with less than 150 MB of the node's memory", { timeout: 600_000 }, async () => {
      const node = await start();
      const user = new GitLfsUser(join(cluster.root, "ada"), "ada");
      expect((await gitaly(["repo", "create", "huge.git", "--addr", `http://${node.facts.grpc}`])).code).toBe(0);
      const [source, clone] = [join(cluster.root, "source"), join(cluster.root, "clone")];
      await user.init(source, cluster.url(node, "huge.git"));
      const digest = await writeHugeFile(join(source, "a.bin"));
      await user.git(source, "add", ".");
      await user.git(source, "commit", "--quiet", "-m", "huge");
      const before = peakMemory(node);
      await user.git(source, "push", "--quiet", "origin", "main");
      await user.git(cluster.root, "clone", "--quiet", cluster.url(node, "huge.git"), clone);
      expect(await sha256(join(clone, "a.bin"))).toBe(digest);
      expect((peakMemory(node) - before) / 1e6).toBeLessThan(150);
    });
  });
}
