import { join, resolve } from "node:path";
import { displayText } from "../../../base/index.ts";
import { configSection, readIfExists } from "./git-files.ts";
import type { GitDeps } from "./run-git.ts";
import type { ImportSource, LocalLfsObjects, OpenSource } from "./source.ts";
import { readSourceRefs, type SourceRefs } from "./source-refs.ts";

/** A local git directory; it is only read. */
export class DirectorySource implements ImportSource {
  readonly name: string;
  readonly isRemote = false;
  readonly #git: GitDeps;

  constructor(gitDir: string, git: GitDeps) {
    this.name = gitDir;
    this.#git = git;
  }

  readRefs(signal: AbortSignal): Promise<SourceRefs> {
    return readSourceRefs(this.name, this.#git, signal);
  }

  async open(refs: SourceRefs): Promise<OpenSource> {
    return { refs, gitDir: this.name, lfsObjects: () => lfsObjectsOf(this.name), [Symbol.asyncDispose]: async () => {} };
  }
}

/** Where git-lfs looks for the objects of a repository: in its LFS storage, and in that of its alternates. */
async function lfsObjectsOf(gitDir: string): Promise<LocalLfsObjects> {
  const read = async (path: string) => displayText((await readIfExists(join(gitDir, path))) ?? "");
  const storage = configSection(await read("config"), "lfs").get("storage") || "lfs";
  const alternates = (await read("objects/info/alternates")).split("\n").filter((line) => line !== "" && !line.startsWith("#"));
  return {
    directories: [resolve(gitDir, storage, "objects"), ...alternates.map((path) => resolve(gitDir, "objects", path, "../lfs/objects"))],
    whyMissing: "missing in the source; run git lfs fetch --all there, or import from the URL of its server",
  };
}
