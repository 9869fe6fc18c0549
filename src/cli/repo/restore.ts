import { CodedError, parseRefArgument } from "../../base/index.ts";
import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, plain } from "../output.ts";
import { Progress } from "../progress.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { longCommandTimeoutMs } from "../with-client.ts";
import { BackupSource } from "./backup-source.ts";
import { confirm } from "./confirm.ts";
import { type PreviewOptions, previewJson, restoreWithPreview } from "./restore-preview.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";

/** Options of `repo restore`. */
export interface RestoreOptions extends RepoOptions, PreviewOptions {
  readonly generation?: string;
  readonly from?: string;
  readonly as?: string;
  readonly includePurged?: boolean;
  readonly ref?: readonly string[];
}

interface Outcome {
  /** The new generation, and the one that was restored. */
  readonly generation: number;
  readonly restored: number;
  readonly changes: Record<string, unknown>;
}

/** Gives a repository the refs of an earlier generation or of a backup, or some of them, also after it was removed. */
export async function runRepoRestore(path: string, options: RestoreOptions, context: CliContext): Promise<number> {
  const { from, ref, dryRun = false } = options;
  const [sourcePath, relativePath] = [checkRepositoryPath(path), checkRepositoryPath(options.as ?? path)];
  checkOptions(options);
  await using backup = from === undefined ? undefined : await BackupSource.open(from, new Progress(context), context);
  const run = (call: RepositoryCall) =>
    backup ? restoreFromBackup(call, backup, sourcePath, options, context) : restore(call, options, context);
  const outcome = await withRepository(relativePath, options, context, run, longCommandTimeoutMs);
  if (!outcome) {
    context.io.stderr("gitaly: nothing restored\n");
    return 1;
  }
  const { generation, restored, changes } = outcome;
  const source = `generation ${restored} ${backup ? "of the backup" : "again"}`;
  const done = `${plain(relativePath)} has the ${ref ? "named " : ""}refs of ${source}; this is generation ${generation}\n`;
  const json = { relative_path: options.as ?? path, restored, generation, dry_run: dryRun, ...changes };
  context.io.stdout(options.json ? formatJson(json) : dryRun ? "dry run: nothing was changed\n" : done);
  return 0;
}

function checkOptions({ generation, from, ref, as, includePurged }: RestoreOptions): void {
  if (from === undefined) {
    if (as !== undefined || includePurged) throw new UsageError(`${includePurged ? "--include-purged" : "--as"} needs --from`);
    if (generation === undefined)
      throw new UsageError("give --generation, or --from with a backup", "gitaly repo history lists the generations");
  }
  if (generation !== undefined && !/^[1-9][0-9]{0,14}$/.test(generation)) {
    throw new UsageError("--generation must be a whole number from 1", "gitaly repo history lists them");
  }
  if (ref?.includes("")) throw new UsageError("--ref needs the name of a ref");
}

function requestOf({ repository }: RepositoryCall, { generation = "0", ref = [] }: RestoreOptions) {
  return { repository, generation, refs: ref.map((name) => Buffer.from(parseRefArgument(name), "latin1")) };
}

/** Undefined if the user declined. */
async function restoreFromBackup(
  call: RepositoryCall,
  backup: BackupSource,
  sourcePath: string,
  options: RestoreOptions,
  context: CliContext,
): Promise<Outcome | undefined> {
  const { client, repository, signal } = call;
  const request = { ...requestOf(call, options), sourcePath, includePurged: options.includePurged ?? false };
  let announced: string | undefined;
  const send = async (fields: object) => {
    const result = await backup.serve(
      (requests) => client.cluster.restoreFromBackup(requests, { signal }),
      { ...request, ...fields },
      signal,
    );
    const time = new Date(Number(result.restoredWrittenAtMs)).toISOString();
    if (!options.json && announced !== time) context.io.stdout(`the backup's generation ${result.restoredGeneration} is from ${time}\n`);
    announced = time;
    return result;
  };
  const result = await restoreWithPreview(repository.relativePath, send, options, context);
  return result && { generation: Number(result.generation), restored: Number(result.restoredGeneration), changes: previewJson(result) };
}

/** Undefined if the user declined. */
async function restore(call: RepositoryCall, options: RestoreOptions, context: CliContext): Promise<Outcome | undefined> {
  const { client, repository, signal } = call;
  const request = requestOf(call, options);
  try {
    const send = (fields: object) => client.cluster.restoreGeneration({ ...request, ...fields }, { signal });
    const response = await restoreWithPreview(repository.relativePath, send, options, context);
    return response && { generation: Number(response.generation), restored: Number(options.generation), changes: previewJson(response) };
  } catch (error) {
    if (!CodedError.is(error, "not_built_yet")) throw error;
    return await restoreOnOlderNode(call, options, context);
  }
}

/** An older node can only restore all refs, and lists none. */
async function restoreOnOlderNode(
  { client, repository, signal }: RepositoryCall,
  options: RestoreOptions,
  context: CliContext,
): Promise<Outcome | undefined> {
  const { generation = "", ref, dryRun, yes } = options;
  if (ref || dryRun) {
    throw new CodedError(
      "failed_precondition",
      `the node's version lacks ${ref ? "--ref" : "--dry-run"}; nothing was changed, upgrade it first`,
    );
  }
  context.io.stderr("gitaly: the node's version cannot list what a restore changes\n");
  const question = `Reset all refs of ${plain(repository.relativePath)}, and delete those that generation ${generation} lacks?`;
  if (context.io.isTerminal && !yes && !(await confirm("the restore", question, context))) return undefined;
  const response = await client.cluster.restoreRepository({ repository, generation }, { signal });
  return { generation: Number(response.generation), restored: Number(generation), changes: {} };
}
