import { CodedError, parseRefArgument } from "../../base/index.ts";
import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, plain } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { longCommandTimeoutMs } from "../with-client.ts";
import { confirm } from "./confirm.ts";
import { type PreviewOptions, previewJson, restoreWithPreview } from "./restore-preview.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";

/** Options of `repo restore`. */
export interface RestoreOptions extends RepoOptions, PreviewOptions {
  readonly generation: string;
  readonly ref?: readonly string[];
}

/** Undefined if the user declined. */
type Outcome = { readonly generation: number; readonly changes: Record<string, unknown> } | undefined;

/** Gives a repository the refs of an earlier generation, or some of them, also after it was removed. */
export async function runRepoRestore(path: string, options: RestoreOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const { generation: restored, ref, dryRun = false } = options;
  if (!/^[1-9][0-9]{0,14}$/.test(restored)) {
    throw new UsageError("--generation must be a whole number from 1", "gitaly repo history lists them");
  }
  if (ref?.includes("")) throw new UsageError("--ref needs the name of a ref");
  const outcome = await withRepository(relativePath, options, context, (call) => restore(call, options, context), longCommandTimeoutMs);
  if (!outcome) {
    context.io.stderr("gitaly: nothing restored\n");
    return 1;
  }
  const { generation, changes } = outcome;
  const done = `${plain(path)} has the ${ref ? "named " : ""}refs of generation ${restored} again; this is generation ${generation}\n`;
  const json = { relative_path: path, restored: Number(restored), generation, dry_run: dryRun, ...changes };
  context.io.stdout(options.json ? formatJson(json) : dryRun ? "dry run: nothing was changed\n" : done);
  return 0;
}

async function restore(call: RepositoryCall, options: RestoreOptions, context: CliContext): Promise<Outcome> {
  const { client, repository, signal } = call;
  const refs = (options.ref ?? []).map((name) => Buffer.from(parseRefArgument(name), "latin1"));
  const request = { repository, generation: options.generation, refs };
  try {
    const send = (fields: object) => client.cluster.restoreGeneration({ ...request, ...fields }, { signal });
    const response = await restoreWithPreview(repository.relativePath, send, options, context);
    return response && { generation: Number(response.generation), changes: previewJson(response) };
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
): Promise<Outcome> {
  const { generation, ref, dryRun, yes } = options;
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
  return { generation: Number(response.generation), changes: {} };
}
