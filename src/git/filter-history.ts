import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CodedError, mapInSlices, toByteString } from "../base/index.ts";
import { type ScratchDeps, ScratchRepository } from "./directories/scratch-repository.ts";
import type { VersionView } from "./directories/version-view.ts";
import { gitFailed } from "./processes/process-gate.ts";
import { readOutput } from "./processes/read-output.ts";
import type { ChildExit } from "./processes/spawner.ts";

/** What to remove from a history. */
export interface HistoryFilter {
  /** The ids of blobs to remove. */
  readonly blobs: readonly string[];
  /** Lines for `git filter-repo --replace-text`, without their newline. */
  readonly redactions: readonly Uint8Array[];
}

/** Gitaly's flags, so that both give the same commits. */
const commonFlags = ["--partial", "--force", "--replace-refs=update-no-add", "--quiet"];

/**
 * Has git-filter-repo write the filtered history of all refs into a scratch repository. Errors: `failed_precondition` if that program is missing,
 * `invalid_argument` for a malformed pattern, `git_failed`.
 */
export async function filterHistory(
  deps: ScratchDeps,
  view: VersionView,
  { blobs, redactions }: HistoryFilter,
  signal: AbortSignal,
): Promise<ScratchRepository> {
  await using source = await ScratchRepository.create(view, { withRefs: true, isRemote: false }, deps, signal);
  const target = await ScratchRepository.create(view, { withRefs: false, isRemote: false }, deps, signal);
  try {
    const { gitDir } = source.directories;
    const flags = [...commonFlags, `--source=${gitDir}`, `--target=${target.directories.gitDir}`];
    const lists = {
      "strip-blobs-with-ids": blobs,
      "replace-text": await mapInSlices(redactions, (line) => Buffer.from(line).toString("latin1")),
    };
    for (const [name, lines] of Object.entries(lists).filter(([, list]) => list.length > 0)) {
      // The patterns are secrets, so they stay out of the arguments.
      await writeFile(join(gitDir, name), `${lines.join("\n")}\n`, "latin1");
      flags.push(`--${name}=${join(gitDir, name)}`);
    }
    const { exit } = await readOutput(deps.gate, { command: "filter-repo", flags: flags.map(toByteString) }, "", signal);
    if (exit.code !== 0) throw failureOf(exit);
    return target;
  } catch (error) {
    await target[Symbol.asyncDispose]();
    throw error;
  }
}

function failureOf(exit: ChildExit): CodedError {
  if (exit.stderr.includes("'filter-repo' is not a git command")) {
    return new CodedError("failed_precondition", "rewriting history needs git-filter-repo in the node's PATH");
  }
  // Python's explanation may quote the pattern.
  if (/^(?:re|sre_constants)\.(?:error|PatternError): /m.test(exit.stderr)) {
    return new CodedError("invalid_argument", "a redaction is not a valid regular expression");
  }
  return gitFailed("filter-repo", exit);
}
