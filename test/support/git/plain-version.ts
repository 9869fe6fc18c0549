import { join } from "node:path";
import type { Git, GraphRequest, ReadCommand, ReadObjectOptions, VersionView } from "../../../src/git/index.ts";
import type { ObjectFormat } from "../../../src/refs/index.ts";
import { refViewOf } from "./git-fixture.ts";
import type { TempRepo } from "./temp-repo.ts";

/** Reads the objects of a work tree's repository as a version does, and records the git commands and object reads that this takes. */
export function plainVersion(git: Git, repo: TempRepo, objectFormat: ObjectFormat = "sha1") {
  const gitDir = join(repo.dir, ".git");
  const view: VersionView = {
    ...{ objectFormat, head: "refs/heads/main", refs: refViewOf([]), symbolicRefs: new Map() },
    snapshot: async () => ({ gitDir, objectDir: join(gitDir, "objects") }),
  };
  const work = { commands: [] as string[], reads: 0 };
  return {
    view,
    work,
    objectFormat,
    output: (command: ReadCommand, signal: AbortSignal) => {
      work.commands.push(command.command);
      return git.output(view, command, signal);
    },
    commitGraph: (request: GraphRequest, signal: AbortSignal) => git.commitGraph(view, request, signal),
    describeObject: (revision: string, options: ReadObjectOptions, signal: AbortSignal) =>
      git.describeObject(view, revision, options, signal),
    readObject: (revision: string, options: ReadObjectOptions, signal: AbortSignal) => {
      work.reads++;
      return git.readObject(view, revision, options, signal);
    },
  };
}
