import { type Command, Option } from "commander";
import { addAddrOptions } from "../addr-options.ts";
import { collect } from "../config-options.ts";
import type { Submit } from "../context.ts";
import type { AddrOptions } from "../with-client.ts";
import { runRepoCat } from "./cat.ts";
import { type CommitOptions, runRepoCommit } from "./commit.ts";
import { type CreateOptions, runRepoCreate } from "./create.ts";
import { type ForkOptions, runRepoFork } from "./fork.ts";
import { type FsckOptions, runRepoFsck } from "./fsck.ts";
import { type GcOptions, runRepoGc } from "./gc.ts";
import { type HistoryOptions, runRepoHistory } from "./history.ts";
import { addImportCommand } from "./import/options.ts";
import { runRepoInfo } from "./info.ts";
import { expiresHelp } from "./lifetime-option.ts";
import { type ListOptions, runRepoList } from "./list.ts";
import { type LogOptions, runRepoLog } from "./log.ts";
import { type PurgeOptions, runRepoPurge } from "./purge.ts";
import { type RemoveOptions, runRepoRemove } from "./remove.ts";
import { addRepoOptions } from "./repo-options.ts";
import { type RestoreOptions, runRepoRestore } from "./restore.ts";
import { runRepoSet, type SetOptions } from "./set.ts";
import type { RepoOptions } from "./storage.ts";
import { runRepoWarm } from "./warm.ts";

const repoHelp = "path of the repository, for example demo/app.git";
const backupHelp = "a backup: a URL as in object_storage.url, a directory's path, or env:VARIABLE";

/** `gitaly repo create|list|info|set|rm|fork|log|cat|commit|history|restore|fsck|gc|purge|warm|import` */
export function addRepoCommand(parent: Command, submit: Submit): void {
  const repo = parent.command("repo").description("Create, list, describe, change, fork, restore, check, remove and import repositories");
  addRepoOptions(repo.command("create"))
    .description("Create an empty repository and print its URL")
    .argument("<repo>", repoHelp)
    .addOption(
      new Option("--object-format <format>", "hash algorithm, which must match that of the repository you push from")
        .choices(["sha1", "sha256"])
        .default("sha1"),
    )
    .option("--default-branch <name>", "default branch (default: main, else the first branch pushed)")
    .option("--expires <time>", expiresHelp)
    .action((path: string, options: CreateOptions) => submit((context) => runRepoCreate(path, options, context)));
  addReadingCommands(repo, submit);
  addRepoOptions(repo.command("commit"))
    .description("Commit local files without a clone, and print the commit id")
    .argument("<repo>", repoHelp)
    .argument("[path=file...]", "repository path and local file, for example docs/a.md=a.md; - is standard input")
    .requiredOption("--branch <name>", "target branch; a new one starts from the default branch")
    .requiredOption("--message <text>", "commit message")
    .option("--delete <path>", "delete this file or directory; repeatable", collect)
    .option("--author <name>", 'for example "Ann Lee <ann@example.com>" (default: from the local git configuration)')
    .action((path: string, files: string[], options: CommitOptions) => submit((context) => runRepoCommit(path, files, options, context)));
  addRepoOptions(repo.command("set"))
    .description("Change the settings of a repository")
    .argument("<repo>", repoHelp)
    .option("--default-branch <name>", "branch that HEAD points to, and that a clone checks out")
    .option("--symbolic-ref <name=target>", "make a name an alias of another branch, for example master=main; master= removes the alias")
    .option("--protect <branch>", "refuse force-pushes to this branch and its deletion; * matches any text; repeatable", collect)
    .option("--unprotect <branch>", "remove a pattern that --protect added; repeatable", collect)
    .option("--expires <time>", `${expiresHelp}, or never`)
    .option("--replicas <number>", "number of nodes that serve it, or default")
    .option("--zone <name>", "pin it to this zone, as long as a node there is available")
    .option("--prefer-zone <name>", "prefer this zone; further replicas go to other zones")
    .option("--no-zone", "serve it in any zone")
    .action((path: string, options: SetOptions) => submit((context) => runRepoSet(path, options, context)));
  addRepoOptions(repo.command("rm"))
    .description("Remove a repository with all its content")
    .argument("<repo>", repoHelp)
    .option("--yes", "do not ask for confirmation")
    .action((path: string, options: RemoveOptions) => submit((context) => runRepoRemove(path, options, context)));
  addRepoOptions(repo.command("fork"))
    .description("Create a repository with the branches and tags of another one")
    .argument("<source>", "path of the repository to fork")
    .argument("<repo>", "path of the new repository")
    .option("--branch <name>", "only this branch")
    .option("--expires <time>", expiresHelp)
    .action((source: string, path: string, options: ForkOptions) => submit((context) => runRepoFork(source, path, options, context)));
  addRepoOptions(repo.command("restore"))
    .description("Restore the refs of an earlier generation or a backup, even of a removed repository, and list what changes")
    .argument("<repo>", repoHelp)
    .option("--generation <number>", "generation to restore; see gitaly repo history (default with --from: the last one in the backup)")
    .option("--from <store>", `restore from ${backupHelp}`)
    .option("--as <repo>", "with --from, create a repository of this name")
    .option("--include-purged", "with --from, restore even what a purge may have erased since the backup")
    .option(
      "--ref <name>",
      "restore only this ref, or delete it if that generation lacks it; repeatable (default: all refs and HEAD)",
      collect,
    )
    .option("--dry-run", "only list what would change")
    .option("--yes", "do not ask on a terminal before a ref is deleted or rewound")
    .action((path: string, options: RestoreOptions) => submit((context) => runRepoRestore(path, options, context)));
  addRepoOptions(repo.command("fsck"))
    .description("Verify a repository in the store and on the node, and replace corrupt cached files")
    .argument("[repo]", repoHelp)
    .option("--all", "check every repository")
    .option("--content", "also read each stored file of the newest generation in full")
    .option("--repair", "repair the store from the copies of all nodes; implies --content")
    .option("--from <store>", `with --repair, take what no node has from ${backupHelp}`)
    .action((path: string | undefined, options: FsckOptions) => submit((context) => runRepoFsck(path, options, context)));
  addRepoOptions(repo.command("gc"))
    .description("Garbage-collect files that neither a repository nor its forks need; nodes also do this automatically")
    .argument("<repo>", repoHelp)
    .option("--now", "prune all unreachable objects, and do not wait for in-flight pushes, which may have to be retried")
    .action((path: string, options: GcOptions) => submit((context) => runRepoGc(path, options, context)));
  addRepoOptions(repo.command("purge"))
    .description("Erase objects that no ref reaches, such as a leaked secret, from the store and from every node's cache")
    .argument("<repo>", repoHelp)
    .argument("[object...]", "full ids of Git objects")
    .option("--lfs <oid>", "SHA-256 of an LFS object to delete; repeatable", collect)
    .option("--yes", "do not ask for confirmation")
    .action((path: string, objects: string[], options: PurgeOptions) => submit((context) => runRepoPurge(path, objects, options, context)));
  addAddrOptions(repo.command("warm"))
    .description("Prefetch repositories into their owners' caches")
    .argument("<repo...>", "paths of the repositories, the most important first")
    .action((paths: string[], options: AddrOptions) => submit((context) => runRepoWarm(paths, options, context)));
  addImportCommand(repo, submit);
}

function addReadingCommands(repo: Command, submit: Submit): void {
  addRepoOptions(repo.command("list"))
    .description("List the repositories of the cluster, or of a node's storage")
    .option("--prefix <path>", "filter by path prefix")
    .action((options: ListOptions) => submit((context) => runRepoList(options, context)));
  addRepoOptions(repo.command("info"))
    .description("Describe one repository")
    .argument("<repo>", repoHelp)
    .action((path: string, options: RepoOptions) => submit((context) => runRepoInfo(path, options, context)));
  addRepoOptions(repo.command("log"))
    .description("List the commits of a branch, tag or other revision, the newest first")
    .argument("<repo>", repoHelp)
    .argument("[revision]", "start revision (default: the default branch)", "")
    .option("--path <path>", "only commits that change this file or directory")
    .option("--limit <number>", "number of commits, at most 9999", "20")
    .action((path: string, revision: string, options: LogOptions) => submit((context) => runRepoLog(path, revision, options, context)));
  addRepoOptions(repo.command("cat"))
    .description("Print a file at a revision")
    .argument("<repo>", repoHelp)
    .argument("<revision:path>", "for example main:README.md")
    .action((path: string, object: string, options: RepoOptions) => submit((context) => runRepoCat(path, object, options, context)));
  addRepoOptions(repo.command("history"))
    .description("List the changes to a repository, even a removed one: who, what, when, and on which node")
    .argument("<repo>", repoHelp)
    .option("--limit <number>", "number of changes, at most 1000", "20")
    .option("--from <generation>", "newest generation to list")
    .action((path: string, options: HistoryOptions) => submit((context) => runRepoHistory(path, options, context)));
}
