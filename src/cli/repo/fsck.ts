import { CodedError, type RepositoryName, startDeadline } from "../../base/index.ts";
import type { CliClient } from "../client.ts";
import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, plain } from "../output.ts";
import { Progress } from "../progress.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { longCommandTimeoutMs, withClient } from "../with-client.ts";
import { BackupSource } from "./backup-source.ts";
import { pluralize } from "./pluralize.ts";
import { type RepoOptions, type RepositoryCall, resolveStorage, withRepository } from "./storage.ts";

/** Options of `repo fsck`. */
export interface FsckOptions extends RepoOptions {
  readonly content?: boolean;
  readonly repair?: boolean;
  readonly all?: boolean;
  readonly from?: string;
}

/** Checks one repository. */
type Check = (call: RepositoryCall) => Promise<Report>;

/** The result for one repository, as `--json` prints it. */
interface Report {
  readonly relative_path: string;
  readonly problems: readonly string[];
  readonly repairs: readonly string[];
  readonly repaired_files: number;
  readonly generations: number;
  readonly artifacts: number;
}

/** The total for all repositories. Each one has `longCommandTimeoutMs`. */
const allTimeoutMs = 30 * 24 * 3_600_000;

/** CheckRepository lists no more problems. */
const maxListedProblems = 1000;

/** Checks one repository or all of them. Fails if a problem remains, or if a repository could not be checked. */
export async function runRepoFsck(path: string | undefined, options: FsckOptions, context: CliContext): Promise<number> {
  if ((path === undefined) !== (options.all === true)) throw new UsageError("give either a repository or --all");
  if (options.from !== undefined && !options.repair) throw new UsageError("--from needs --repair");
  const relativePath = path === undefined ? undefined : checkRepositoryPath(path);
  const progress = new Progress(context);
  await using backup = options.from === undefined ? undefined : await BackupSource.open(options.from, progress, context);
  const check: Check = (call) => checkOne(call, options, backup);
  if (relativePath === undefined) return await checkAll(check, options, progress, context);
  const report = await withRepository(relativePath, options, context, check, longCommandTimeoutMs);
  context.io.stdout(options.json ? formatJson(report) : describe(report));
  return report.problems.length === 0 ? 0 : 1;
}

async function checkAll(check: Check, options: FsckOptions, progress: Progress, context: CliContext): Promise<number> {
  const reports: Report[] = [];
  const checkEach = async (client: CliClient, signal: AbortSignal) => {
    const { name: storageName } = await resolveStorage(options, client, signal);
    const { paths, catalogError } = await allPaths(storageName, client, signal);
    for (const [i, relativePath] of paths.entries()) {
      progress.show(() => ({ share: i / paths.length, text: `${i} of ${paths.length} repositories checked` }));
      using deadline = startDeadline(context.deps.clock, longCommandTimeoutMs, signal);
      const repository = { storageName, relativePath };
      const report = await check({ client, repository, signal: deadline.signal }).catch((error: unknown) =>
        reportOfFailure(repository, error, client, signal),
      );
      if (!report) continue;
      reports.push(report);
      if (options.json || report.problems.length + report.repairs.length === 0) continue;
      progress.end();
      context.io.stdout(describe(report));
    }
    return catalogError;
  };
  const catalogError = await withClient(options, context, checkEach, allTimeoutMs).finally(() => progress.end());
  const failed = reports.filter(({ problems }) => problems.length > 0).length;
  const repaired = reports.filter(({ problems, repairs }) => problems.length === 0 && repairs.length > 0).length;
  const summary = `${reports.length} checked: ${reports.length - failed - repaired} sound, ${repaired} repaired, ${failed} with problems\n`;
  context.io.stdout(options.json ? formatJson(reports) : summary);
  if (catalogError !== undefined) {
    context.io.stderr(
      `gitaly: only the store was listed, so a repository that lost all its records would be missed: ${plain(catalogError)}\n`,
    );
  }
  return failed === 0 && catalogError === undefined ? 0 : 1;
}

/**
 * The catalog may lack a repository of the store, and is the only trace of one that has lost all its records. A failing catalog must not
 * prevent a repair, so its error is returned.
 */
async function allPaths(
  storageName: string,
  client: CliClient,
  signal: AbortSignal,
): Promise<{ readonly paths: readonly string[]; readonly catalogError: string | undefined }> {
  const paths = new Set<string>();
  const add = async (scanStore: boolean) => {
    for await (const { repositories } of client.cluster.listRepositories({ storageName, scanStore }, { signal })) {
      for (const { relativePath } of repositories) paths.add(relativePath);
    }
    return undefined;
  };
  await add(true);
  const catalogError = await add(false).catch((error: unknown) => {
    if (signal.aborted || !CodedError.is(error)) throw error;
    return error.message;
  });
  return { paths: [...paths], catalogError };
}

async function checkOne(call: RepositoryCall, options: FsckOptions, backup: BackupSource | undefined): Promise<Report> {
  const { client, repository, signal } = call;
  const { problems, repairs, repairedFiles, generations, artifacts } = backup
    ? await backup.serve((requests) => client.cluster.repairFromBackup(requests, { signal }), { repository }, signal)
    : await client.cluster.checkRepository({ repository, content: options.content ?? false, repair: options.repair ?? false }, { signal });
  return { relative_path: repository.relativePath, problems, repairs, repaired_files: repairedFiles, generations, artifacts };
}

/** Undefined if the repository was removed after it was listed. */
async function reportOfFailure(
  repository: RepositoryName,
  error: unknown,
  client: CliClient,
  signal: AbortSignal,
): Promise<Report | undefined> {
  if (signal.aborted || !CodedError.is(error)) throw error;
  if (error.code === "not_found" && (await hasHistory(repository, client, signal))) return undefined;
  const lost = "the store has lost all its records; repair it with gitaly repo fsck --repair --from BACKUP";
  const problems = [`could not be checked: ${error.message}${error.code === "not_found" ? `; ${lost}` : ""}`];
  return { relative_path: repository.relativePath, problems, repairs: [], repaired_files: 0, generations: 0, artifacts: 0 };
}

/** A removed repository keeps its records. One without any was lost. */
async function hasHistory(repository: RepositoryName, client: CliClient, signal: AbortSignal): Promise<boolean> {
  try {
    for await (const { changes } of client.cluster.listGenerations({ repository, limit: 1 }, { signal }))
      if (changes.length > 0) return true;
  } catch (error) {
    if (signal.aborted || !CodedError.is(error)) throw error;
  }
  return false;
}

function describe({ relative_path, problems, repairs, repaired_files, generations, artifacts }: Report): string {
  const fetched = repaired_files === 0 ? "" : `; ${repaired_files} damaged files of this node were fetched again`;
  const okStatus = repairs.length === 0 ? "is sound" : "is repaired";
  const status =
    problems.length === 0
      ? okStatus
      : `has ${problems.length < maxListedProblems ? "" : "at least "}${pluralize(problems.length, "problem")}`;
  const counts = generations === 0 ? "" : `: ${pluralize(generations, "generation")}, ${pluralize(artifacts, "Git file")} in the store`;
  const summary = `${relative_path} ${status}${counts}${fetched}`;
  return [...repairs, ...problems, summary].map((line) => `${plain(line)}\n`).join("");
}
