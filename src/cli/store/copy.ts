import { resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { CliContext, CliCopyCounts, CliIo } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatBytes, formatJson, formatPairs, plain } from "../output.ts";
import type { Stage } from "../progress.ts";
import { pluralize } from "../repo/pluralize.ts";
import { runUntilStopped } from "../run-until-stopped.ts";
import { userPath } from "../user-files.ts";

/** Options of `store copy`. */
export interface CopyOptions {
  readonly json?: boolean;
  readonly move?: boolean;
}

const marking = "the source takes no more writes from now on; if the move fails, repeat it, or undo it with gitaly store activate FROM";

/** Runs one pass of a copy, or a move, and prints what it changed. Returns 1 if it was stopped early, or the source is damaged or outdated. */
export async function runStoreCopy(from: string, to: string, { json, move }: CopyOptions, context: CliContext): Promise<number> {
  const { deps, io } = context;
  const urls = { from: storeUrl("FROM", from, context), to: storeUrl("TO", to, context) };
  let counts: CliCopyCounts = { folders: 0, foldersDone: 0, copied: 0, copiedBytes: 0, deleted: 0, damaged: 0 };
  let movedTo: string | undefined;
  const result = await runUntilStopped(context, (progress, signal) =>
    deps.copyStore(
      {
        ...urls,
        ...(move && { move }),
        onMoved: (target) => {
          movedTo = target;
          progress.log(
            `gitaly: ${move ? marking : `the source was moved to ${plain(target)}, and lacks what was written there; back up that store`}`,
          );
        },
        onProgress: (current) => {
          counts = current;
          progress.show(() => stageOf(current));
        },
        onDamaged: (key, problem) => progress.log(`gitaly: ${plain(key)} in the source: ${problem}`),
      },
      signal,
    ),
  );
  const complete = result !== undefined;
  counts = result ?? counts;
  const { copied, copiedBytes, deleted, damaged } = counts;
  const isMarked = movedTo !== undefined;
  // A scheduled backup must not go on succeeding with a store that gets no more writes.
  const isOutdated = isMarked && !move;
  const facts = {
    complete,
    copied,
    copied_bytes: copiedBytes,
    deleted,
    damaged,
    ...(move && { moved: complete && isMarked }),
    moved_to: movedTo,
  };
  const outcome = move ? outcomeOfMove(damaged, isMarked) : isOutdated ? "done, but the source was moved" : outcomeOfCopy(damaged);
  io.stdout(json ? formatJson(facts) : summary(counts, complete ? outcome : "interrupted; run it again to resume"));
  return complete && damaged === 0 && !isOutdated ? 0 : 1;
}

/** The URL of the store that an argument names. Errors: `UsageError`. */
export function storeUrl(name: string, argument: string, { io, deps }: CliContext): string {
  if (deps.hasPassword(argument)) {
    const hint = `put the URL in an environment variable, and give env:VARIABLE as ${name}`;
    throw new UsageError(`${name}: a URL with a password does not belong on the command line, where others can read it`, hint);
  }
  const variable = /^env:(\w+)$/.exec(argument)?.[1];
  const value = variable === undefined ? argument : io.env[variable];
  if (!value) throw new UsageError(variable === undefined ? `${name} is empty` : `${name}: the variable ${variable} is not set`);
  return withPathAsUrl(value, io);
}

/** A bare `name/prefix` is no path, because it could also mean a bucket. */
function withPathAsUrl(argument: string, io: CliIo): string {
  if (!/^([/~$]|\.\.?(\/|$))/.test(argument)) return argument;
  return pathToFileURL(resolve(io.cwd, userPath(argument, io))).href;
}

function outcomeOfCopy(damaged: number): string {
  return damaged === 0 ? "done" : "done, but the source is damaged; run gitaly repo fsck --all --repair on it, and copy again";
}

function outcomeOfMove(damaged: number, isMarked: boolean): string {
  if (damaged === 0)
    return "moved; set object_storage.url to TO on every node, and restart them; any of release 0.2.0 or earlier had to be stopped first";
  if (!isMarked) return "not moved, because the source is damaged; run gitaly repo fsck --all --repair on it, and move again";
  return "moved, but the source is damaged; repair TO after the restart, or run gitaly store activate FROM, repair it, and move again";
}

function summary({ copied, copiedBytes, deleted, damaged }: CliCopyCounts, outcome: string): string {
  return `${outcome}\n\n${formatPairs([
    ["objects copied", `${copied} (${formatBytes(copiedBytes)})`],
    ["objects deleted", deleted],
    ["damaged in the source", damaged],
  ])}`;
}

function stageOf({ folders, foldersDone, copied, copiedBytes }: CliCopyCounts): Stage {
  const text = `${foldersDone} of ${folders} repositories and pools, ${pluralize(copied, "object")} copied (${formatBytes(copiedBytes)})`;
  return { share: folders === 0 ? 0 : foldersDone / folders, text };
}
