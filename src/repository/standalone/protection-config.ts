import { join } from "node:path";
import type { Git } from "../../git/index.ts";
import { changedProtection, type ProtectedBranches, type ProtectionChange } from "../../refs/index.ts";
import type { RepositoryConfig } from "./config-reader.ts";
import type { DiskRepository } from "./disk-repository.ts";
import { fsyncPath } from "./migrate-pack.ts";
import { protectionFence } from "./protection-fence.ts";

/** One value with spaces between the patterns, so that git changes them all at once. */
const key = "gitaly.protectedbranches";

/** Reads the protected branches from a repository's configuration. */
export function protectedBranchesOf({ entries }: RepositoryConfig): ProtectedBranches {
  return entries.flatMap(({ name, value = "" }) => (name === key ? value.split(" ").filter(Boolean) : []));
}

/** See `Repositories.setProtection`. */
export async function setProtection(repository: DiskRepository, change: ProtectionChange, git: Git, signal: AbortSignal): Promise<void> {
  const view = await repository.read(signal);
  const patterns = changedProtection(protectedBranchesOf(view.config), change);
  if (!patterns) return;
  const snapshot = await view.snapshot(signal);
  const fence = { name: protectionFence.name, replaces: protectionFence.value };
  // No crash may leave patterns without the fence.
  if (patterns.length > 0) await git.setConfig(snapshot, { ...fence, value: protectionFence.value }, signal);
  await git.setConfig(snapshot, { name: key, value: patterns.join(" ") || undefined }, signal);
  if (patterns.length === 0) await git.setConfig(snapshot, { ...fence, value: undefined }, signal);
  await fsyncPath(join(repository.gitDir, "config"));
  await fsyncPath(repository.gitDir);
}
