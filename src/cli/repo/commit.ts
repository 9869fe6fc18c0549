import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { resolve } from "node:path";
import { CodedError, errnoOf, neverAborted, trimTrailing } from "../../base/index.ts";
import type { UserCommitFilesRequest } from "../../proto/gen/gitaly/UserCommitFilesRequest.ts";
import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { userPath } from "../user-files.ts";
import { longCommandTimeoutMs } from "../with-client.ts";
import { gitOutput } from "./import/run-git.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";

/** Options of `repo commit`. */
export interface CommitOptions extends RepoOptions {
  readonly branch: string;
  readonly message: string;
  readonly delete?: readonly string[];
  readonly author?: string;
}

/** A path in the repository, and the local file that provides its content. */
interface NewFile {
  readonly path: string;
  /** "-" is standard input. */
  readonly file: string;
  readonly isExecutable: boolean;
}

const unrelatedHistory =
  "warning: the default branch does not exist, so this commit has no parent; choose one with gitaly repo set --default-branch\n";

/** The file content per gRPC message. */
const chunkBytes = 1024 * 1024;

/** Commits local files to a branch and prints the commit id. Each of `files` is PATH=FILE. */
export async function runRepoCommit(repo: string, files: readonly string[], options: CommitOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(repo);
  const newFiles = await Promise.all(files.map((argument) => findFile(argument, context.io)));
  const deleted = options.delete ?? [];
  if (newFiles.length + deleted.length === 0) throw new UsageError("name files as PATH=FILE, or with --delete PATH");
  if (newFiles.filter(({ file }) => file === "-").length > 1) throw new UsageError("only one file can come from standard input");
  const user = await readAuthor(options.author, context);
  const commit = async (call: RepositoryCall) => {
    const { client, repository, signal } = call;
    const { tip, head } = await findTips(call, options.branch);
    const start = tip ?? head;
    const isDeleted = (path: string) => deleted.some((one) => `${path}/`.startsWith(`${trimTrailing(one, "/")}/`));
    const exists = async ({ path }: NewFile) => start !== undefined && !isDeleted(path) && (await hasFile(call, start, path));
    const header = {
      repository,
      user,
      branchName: Buffer.from(options.branch),
      commitMessage: Buffer.from(`${options.message}\n`),
      // The commit fails if the branch is updated concurrently.
      startSha: start ?? "",
      expectedOldOid: tip ?? "",
    };
    const requests = async function* (): AsyncGenerator<UserCommitFilesRequest> {
      yield { header };
      for (const path of deleted) yield { action: { header: { action: "DELETE", filePath: Buffer.from(path) } } };
      for (const file of newFiles) yield* actionsOf(file, await exists(file), context);
    };
    const metadata = { "gitaly-apply-attributes": "true", "gitaly-origin": "api" };
    const response = await client.operation.userCommitFiles(requests(), { signal, metadata });
    if (start === undefined && !response.branchUpdate?.repoCreated) context.io.stderr(unrelatedHistory);
    return response;
  };
  const { branchUpdate } = await withRepository(relativePath, options, context, commit, longCommandTimeoutMs);
  const { commitId = "", branchCreated = false } = branchUpdate ?? {};
  context.io.stdout(options.json ? formatJson({ commit: commitId, branch: options.branch, branchCreated }) : `${commitId}\n`);
  return 0;
}

/** Errors: `UsageError` if there is no such file. */
async function findFile(argument: string, io: CliContext["io"]): Promise<NewFile> {
  const [, path, name] = /^([^=]+)=(.+)$/s.exec(argument) ?? [];
  if (path === undefined || name === undefined) {
    throw new UsageError("name files as PATH=FILE, for example docs/a.md=a.md; - is standard input");
  }
  if (name === "-") return { path, file: name, isExecutable: false };
  const file = resolve(io.cwd, userPath(name, io));
  const found = await stat(file).catch((error: unknown) => {
    throw new UsageError(`${name} cannot be read: ${errnoOf(error)}`);
  });
  if (!found.isFile()) throw new UsageError(`${name} is not a file`);
  return { path, file, isExecutable: (found.mode & 0o100) !== 0 };
}

/** Without `author`, uses git's local author identity. */
async function readAuthor(author: string | undefined, { io, deps }: CliContext) {
  const ident = author ?? (await gitAuthorIdent({ clock: deps.clock, env: io.env }));
  const [, name = "", email = ""] = /^(.*?) *<([^<>]+)>/.exec(ident) ?? [];
  if (name === "") throw new UsageError('name the author as --author "Ann Lee <ann@example.com>"');
  const { timeZone } = new Intl.DateTimeFormat().resolvedOptions();
  return { name: Buffer.from(name), email: Buffer.from(email), timezone: timeZone };
}

async function gitAuthorIdent(deps: Parameters<typeof gitOutput>[1]): Promise<string> {
  try {
    const ident = await gitOutput({ args: ["var", "GIT_AUTHOR_IDENT"], environment: "user" }, deps, neverAborted);
    return Buffer.from(ident, "latin1").toString("utf8");
  } catch (error) {
    if (CodedError.is(error, "git_failed")) return "";
    throw error;
  }
}

/** The commits of the branch and of HEAD, if there are any. */
async function findTips(
  { client, repository, signal }: RepositoryCall,
  branch: string,
): Promise<{ readonly tip: string | undefined; readonly head: string | undefined }> {
  const ref = `refs/heads/${branch}`;
  const found = new Map<string, string>();
  for await (const { references } of client.ref.listRefs({ repository, patterns: [Buffer.from(ref)], head: true }, { signal })) {
    for (const { name, target } of references) found.set(name.toString("utf8"), target);
  }
  return { tip: found.get(ref), head: found.get("HEAD") };
}

async function hasFile({ client, repository, signal }: RepositoryCall, revision: string, path: string): Promise<boolean> {
  const request = { repository, revision: Buffer.from(revision), path: Buffer.from(path), limit: "1" };
  try {
    for await (const { type } of client.commit.treeEntry(request, { signal })) {
      if (type === "TREE") throw new CodedError("failed_precondition", "this is a directory, not a file", { path });
      if (type !== undefined) return true;
    }
    return false;
  } catch (error) {
    if (CodedError.is(error, "not_found")) return false;
    throw error;
  }
}

/** A file that exists is deleted first, so that the new one has its own mode. */
async function* actionsOf(
  { path, file, isExecutable }: NewFile,
  exists: boolean,
  { io }: CliContext,
): AsyncGenerator<UserCommitFilesRequest> {
  const filePath = Buffer.from(path);
  if (exists) yield { action: { header: { action: "DELETE", filePath } } };
  yield { action: { header: { action: "CREATE", filePath, executeFilemode: isExecutable } } };
  const chunks: AsyncIterable<Uint8Array> = file === "-" ? io.stdin : createReadStream(file, { highWaterMark: chunkBytes });
  for await (const content of chunks) yield { action: { content } };
}
