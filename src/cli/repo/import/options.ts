import type { Command } from "commander";
import type { Submit } from "../../context.ts";
import { addRepoOptions } from "../repo-options.ts";
import { type RepoImportOptions, runRepoImport } from "./run-import.ts";

/** `gitaly repo import` */
export function addImportCommand(repo: Command, submit: Submit): void {
  addRepoOptions(repo.command("import"))
    .description(
      "Copy repositories into the cluster, with all refs, HEAD and LFS objects. Run it again to resume after an interruption, or to copy what has changed " +
        "since. A repository that nobody else has written to mirrors its source: refs that were deleted there are deleted here. " +
        "Once others have written to it, refs are only created and fast-forwarded, and everything else is reported",
    )
    .argument("<source...>", "directory with git repositories at any depth, or a URL that git can fetch")
    .option("--prefix <path>", "prefix for each repository's path, which is relative to the source directory")
    .option("--as <path>", "destination path, for a single repository")
    .option("--jobs <number>", "number of repositories to import concurrently", "4")
    .option("--force", "mirror the sources even if others have written to the repositories; their changes are lost")
    .option("--dry-run", "show what would be done, and write nothing")
    .action((sources: string[], options: RepoImportOptions) => submit((context) => runRepoImport(sources, options, context)));
}
