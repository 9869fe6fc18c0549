import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { git } from "../git/stock-git.ts";
import type { GitalyCaller } from "../grpc/gitaly-scene.ts";
import { poolCalls } from "../grpc/object-pools.ts";
import { archiveOf, entry } from "../hooks/hook-archives.ts";
import { GitLfsUser } from "../lfs/git-lfs.ts";
import { type Additions, advertisedRefs, type Extras, fixtureUser, type Manifest, named } from "./fixture.ts";

/** A running cluster, as its users reach it. */
export interface Stage {
  /** For work trees. */
  readonly dir: string;
  url(path: string): string;
  /** Runs a `gitaly` command against the cluster. */
  command<T>(...args: string[]): Promise<T>;
}

/** Creates a local repository with two commits on `main`. */
export async function workTree(dir: string, objectFormat = "sha1"): Promise<string> {
  await git("init", "--quiet", "--initial-branch=main", `--object-format=${objectFormat}`, dir);
  for (const name of ["one", "two"]) await commitFile(dir, name);
  return dir;
}

export async function commitFile(dir: string, name: string): Promise<void> {
  await writeFile(join(dir, name), `${name}\n`);
  await git("-C", dir, "add", name);
  await git("-C", dir, "commit", "--quiet", "-m", name);
}

/** Stores what every release can store. Returns the removed repositories. */
export async function storeBasics({ dir, url, command }: Stage): Promise<Manifest["removed"]> {
  const work = await workTree(join(dir, "sha1"));
  const push = (path: string, ...refs: string[]) => git("-C", work, "push", "--quiet", url(path), ...refs);
  await git("-C", work, "tag", "--annotate", "-m", "First", "v1");
  await command("repo", "create", "demo/app.git");
  await push("demo/app.git", "main", "main:refs/heads/größe", "main:refs/heads/gone", "main:refs/heads/rewound", "v1");
  await push("demo/app.git", ":gone", "+main~1:refs/heads/rewound");
  // Enough pushes for a merge of packs.
  for (let i = 0; i < 12; i++) {
    await commitFile(work, `file-${i}`);
    await push("demo/app.git", "main");
  }

  await command("repo", "create", "sha256.git", "--object-format", "sha256");
  await git("-C", await workTree(join(dir, "sha256"), "sha256"), "push", "--quiet", url("sha256.git"), "main");

  await command("repo", "create", "empty.git", "--default-branch", "trunk");

  // So many refs no longer fit into the record, and become a ref table of their own.
  await command("repo", "create", "many-refs.git");
  await push("many-refs.git", "main", ...Array.from({ length: 400 }, (_, i) => `main:refs/tags/build-${i}`));
  await push("many-refs.git", ":refs/tags/build-7");

  // One path whose key has escapes, and one so long that its key is a digest.
  for (const path of ["Team/Café Menü.git", `${"deep/".repeat(30)}long.git`]) {
    await command("repo", "create", path);
    await push(path, "main");
  }

  for (const path of ["removed.git", "recreated.git"]) {
    await command("repo", "create", path);
    await push(path, "main", "v1");
  }
  const removed = [{ path: "removed.git", refs: await advertisedRefs(url("removed.git")) }];
  for (const path of ["removed.git", "recreated.git"]) await command("repo", "rm", path, "--yes");
  await command("repo", "create", "recreated.git");
  await push("recreated.git", "main~1:refs/heads/main");
  return removed;
}

/** Stores what releases after the first can store in addition. Needs `storeBasics` first. */
export async function storeExtras({ dir, url, command }: Stage): Promise<Pick<Extras, "token" | "lfs">> {
  // Enough objects for a repack, which adds a bitmap and a commit graph.
  const packed = await workTree(join(dir, "packed"));
  for (let i = 0; i < 2000; i++) await writeFile(join(packed, String(i)), String(i));
  await git("-C", packed, "add", ".");
  await commitFile(packed, "many");
  await command("repo", "create", "packed.git");
  await git("-C", packed, "push", "--quiet", url("packed.git"), "main");

  await command("repo", "set", "demo/app.git", "--symbolic-ref", "master=main");
  await command("repo", "fork", "demo/app.git", "forks/app.git");
  await git("-C", join(dir, "sha1"), "push", "--quiet", url("forks/app.git"), "main~2:refs/heads/topic");
  await command("repo", "fork", "sha256.git", "forks/expiring.git", "--expires", "7d");
  await command("repo", "set", "sha256.git", "--replicas", "2", "--prefer-zone", "eu");
  await command("repo", "set", "many-refs.git", "--zone", "eu");
  await command("repo", "restore", "many-refs.git", "--generation", "2");

  const user = new GitLfsUser(join(dir, "home"), fixtureUser);
  const work = join(dir, "lfs");
  const [file, content] = ["model.bin", "the content of an LFS object\n"];
  await command("repo", "create", "lfs.git");
  await user.init(work, url("lfs.git"));
  await user.commit(work, file, Buffer.from(content));
  await user.git(work, "push", "--quiet", "origin", "main");
  await user.git(work, "lfs", "lock", file);
  const locks: unknown = JSON.parse(await user.git(work, "lfs", "locks", "--json"));
  await command("repo", "fork", "lfs.git", "forks/lfs.git");

  const { token } = await command<{ token: string }>("token", "create", "demo/app.git", "--write", "--expires", "30d");
  return { token: { path: "demo/app.git", token }, lfs: { paths: ["lfs.git", "forks/lfs.git"], file, content, locks } };
}

/** Stores what 0.2.0 added to a running cluster's store. Needs `storeBasics` first. */
export async function storeAdditions(stage: Stage, node: GitalyCaller): Promise<Omit<Additions, "backup" | "leases">> {
  const { dir, url, command } = stage;
  const protectedPath = "protected.git";
  await command("repo", "create", protectedPath);
  await git("-C", join(dir, "sha1"), "push", "--quiet", url(protectedPath), "main", "main:refs/heads/release/1");
  await command("repo", "set", protectedPath, "--protect", "main", "--protect", "release/*");

  const { token: revokedToken } = await command<{ token: string }>("token", "create", "demo/app.git", "--expires", "30d");
  await command("token", "revoke", revokedToken);

  const { repository } = named("attached.git");
  await command("repo", "create", repository.relativePath);
  await git("-C", join(dir, "sha1"), "push", "--quiet", url(repository.relativePath), "main");
  await node.call("gitaly.RepositoryService/SetCustomHooks", [{ repository, data: archiveOf(entry("custom_hooks/update")) }]);
  const pool = await poolCalls(node).pooled(repository);
  const attachments = { path: repository.relativePath, pool: pool.repository.relativePath };

  return { protectedPath, revokedToken, attachments, layers: await storeLayers(stage, node), purge: await storePurge(stage) };
}

async function storeLayers({ dir, url, command }: Stage, node: GitalyCaller): Promise<Additions["layers"]> {
  const [source, fork] = ["layered.git", "forks/layered.git"];
  const work = await workTree(join(dir, "layered"));
  for (const branch of ["topic", "review"]) {
    await git("-C", work, "switch", "--quiet", "--create", branch, "main");
    await commitFile(work, branch);
  }
  await command("repo", "create", source);
  await git("-C", work, "push", "--quiet", url(source), "main", "topic", "review:refs/reviews/1");
  await node.call("gitaly.RepositoryService/OptimizeRepository", { ...named(source), strategy: "STRATEGY_EAGER" });
  await command("repo", "fork", source, fork);
  return { source, fork, internalCommit: (await git("-C", work, "rev-parse", "review")).trim() };
}

async function storePurge({ dir, url, command }: Stage): Promise<Additions["purge"]> {
  const path = "purged.git";
  const work = await workTree(join(dir, "purged"));
  await commitFile(work, "secret");
  const blob = (await git("-C", work, "rev-parse", "main:secret")).trim();
  await command("repo", "create", path);
  await git("-C", work, "push", "--quiet", url(path), "main");
  const { generation } = await command<{ generation: number }>("repo", "info", path);
  await git("-C", work, "push", "--quiet", url(path), "+main~1:refs/heads/main");
  await command("repo", "purge", path, blob, "--yes");
  return { path, blob, generation };
}
