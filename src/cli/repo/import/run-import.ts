import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { abortable, errnoOf } from "../../../base/index.ts";
import type { CliContext, CliIo } from "../../context.ts";
import { UsageError } from "../../errors.ts";
import { plain } from "../../output.ts";
import { Progress } from "../../progress.ts";
import { listenForStop } from "../../serve/stop-signals.ts";
import { userPath } from "../../user-files.ts";
import { openNode } from "../../with-client.ts";
import { type RepoOptions, resolveStorage } from "../storage.ts";
import { loadTextDecoders } from "../text-decoders.ts";
import { importAll } from "./import-all.ts";
import { ImportRecord } from "./import-record.ts";
import { listJobs, type NamingOptions } from "./list-jobs.ts";
import { ImportReport } from "./report.ts";
import { Scratch } from "./scratch.ts";
import { Target } from "./target.ts";

/** Options of `repo import`. */
export interface RepoImportOptions extends RepoOptions, NamingOptions {
  readonly jobs: string;
  readonly dryRun?: boolean;
  readonly force?: boolean;
}

const maxConcurrency = 64;

/** Imports repositories from directories and URLs, and prints the result. Returns 1 if anything was not copied. */
export async function runRepoImport(names: readonly string[], options: RepoImportOptions, context: CliContext): Promise<number> {
  const { io, deps } = context;
  const { dryRun = false, force = false } = options;
  const concurrency = /^\d{1,2}$/.test(options.jobs) ? Number(options.jobs) : 0;
  if (concurrency < 1 || concurrency > maxConcurrency) throw new UsageError(`--jobs must be a number from 1 to ${maxConcurrency}`);
  const startedMs = deps.clock.monotonic();
  const progress = new Progress(context);
  using stop = listenForStop(io, deps.clock);
  await using client = openNode(options, context);
  await using scratch = await Scratch.make();
  let report: ImportReport | undefined;

  const run = async (signal: AbortSignal) => {
    const git = { clock: deps.clock, env: io.env };
    const storage = await resolveStorage(options, client, signal);
    const sources = names.map((name) => userPath(name, io));
    const list = await listJobs(sources, options, { cwd: io.cwd, scratch, git }, signal);
    const current = new ImportReport(list, dryRun, await loadTextDecoders());
    report = current;
    const onProgress = () => progress.show(() => current.stage());
    const onSent = (bytes: number) => {
      current.sent(bytes);
      onProgress();
    };
    const directory = recordDirectory(io);
    const record = await ImportRecord.open(directory, storage.scopeId, (error) =>
      progress.log(
        `gitaly: ${plain(directory)} cannot be used (${errnoOf(error)}): a later import will not delete or rewind refs by itself`,
      ),
    );
    const all = { target: new Target(storage.name, client), record, scratch, git, onSent, onProgress, report: current };
    await importAll(list.jobs, { concurrency, dryRun, force }, all, signal);
  };

  let failure: unknown;
  try {
    await abortable(run(stop.drain), stop.force);
  } catch (error) {
    if (!stop.drain.aborted) failure = error;
  }
  progress.end();
  if (!report) {
    if (failure !== undefined) throw failure;
    return 1;
  }
  const seconds = Math.round((deps.clock.monotonic() - startedMs) / 100) / 10;
  for (const line of report.problemLines()) io.stderr(`${line}\n`);
  io.stdout(options.json ? report.toJson(seconds) : report.toText(seconds));
  if (failure !== undefined) throw failure;
  return report.isComplete && !report.hasProblems ? 0 : 1;
}

/** The local directory of the import records. */
function recordDirectory({ env }: CliIo): string {
  return resolve(env["XDG_STATE_HOME"] || join(env["HOME"] || homedir(), ".local", "state"), "gitaly", "imports");
}
