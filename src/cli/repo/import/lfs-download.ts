import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CodedError } from "../../../base/index.ts";
import type { SourcePointer } from "./lfs-pointers.ts";
import { type GitDeps, type GitRun, gitOutput } from "./run-git.ts";
import type { LocalLfsObjects } from "./source.ts";

/** A fetched copy of a remote repository. */
interface Copy {
  readonly url: string;
  readonly gitDir: string;
  /** The branch whose `.lfsconfig` applies. */
  readonly head: string | undefined;
}

const uploadRemedy = "push it there from a clone that has it, and import again";
const identity = ["-c", "user.name=gitaly-import", "-c", "user.email=gitaly-import"];

/** Downloads LFS objects into the copy with git-lfs, which knows the user's credentials and finds the source's LFS server. */
export async function downloadLfsObjects(
  { url, gitDir, head }: Copy,
  pointers: readonly SourcePointer[],
  git: GitDeps,
  signal: AbortSignal,
): Promise<LocalLfsObjects> {
  const run = async (environment: GitRun["environment"], args: readonly string[], input = "") =>
    (await gitOutput({ args, input, environment, env: { GIT_DIR: gitDir } }, git, signal)).trim();
  if (head !== undefined) await writeFile(join(gitDir, "HEAD"), `ref: ${head}\n`, "latin1");
  // Git-lfs fetches by revision, so a commit with just these pointers selects them.
  const tree = await run("sealed", ["mktree"], pointers.map(({ blobOid, oid }) => `100644 blob ${blobOid}\t${oid}\n`).join(""));
  const commit = await run("sealed", [...identity, "commit-tree", "-m", "LFS pointers", tree]);
  const directories = [join(gitDir, "lfs", "objects")];
  try {
    await run("user", ["-c", `remote.origin.url=${url}`, "lfs", "fetch", "--all", "origin", commit]);
    return { directories, whyMissing: `missing in the source; ${uploadRemedy}` };
  } catch (error) {
    if (!CodedError.is(error, "git_failed")) throw error;
    const isInstalled = await run("user", ["lfs", "version"]).then(Boolean, () => false);
    signal.throwIfAborted();
    if (!isInstalled) return { directories, whyMissing: "git-lfs is needed to download it; install it, and import again" };
    return { directories, whyMissing: `the download failed (${error.fields["reason"]}); if the source lacks it, ${uploadRemedy}` };
  }
}
