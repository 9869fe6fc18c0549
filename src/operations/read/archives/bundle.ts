import { type ByteString, CodedError, mapInSlices } from "../../../base/index.ts";
import { readRequestLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

const linesPerWrite = 4096;

/**
 * Creates a git bundle of all refs, or of what `patterns` select: lines as `git rev-list --stdin` takes them. Patterns that match no ref
 * are ignored. Errors: `failed_precondition` with `isEmpty` if the bundle would be empty, `git_failed`.
 */
export async function* bundle(
  version: Pick<RepositoryVersion, "output" | "refs">,
  patterns: AsyncIterable<Uint8Array> | undefined,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const flags = ["create", "-", ...(patterns ? ["--ignore-missing", "--stdin"] : ["--single-worktree", "--all"])];
  try {
    yield* version.output(
      { command: "bundle", flags, withRefs: true, ...(patterns ? { input: expandAll(version, patterns) } : {}) },
      signal,
    );
  } catch (error) {
    if (!CodedError.is(error, "git_failed") || !/refusing to create empty bundle/i.test(String(error.fields["stderr"]))) throw error;
    throw new CodedError("failed_precondition", "create bundle: refusing to create empty bundle", { isEmpty: true }, { cause: error });
  }
}

/** Expands `--all`, which gitaly-backup sends for incremental backups, to the ref names. Git accepts it on stdin only since 2.42. */
async function* expandAll({ refs }: Pick<RepositoryVersion, "refs">, patterns: AsyncIterable<Uint8Array>): AsyncGenerator<Uint8Array> {
  let hasAll = false;
  for await (const lines of readRequestLines(patterns)) {
    const own = lines.filter((line) => line !== "--all");
    if (own.length < lines.length && !hasAll) {
      hasAll = true;
      const names = await mapInSlices(refs.withPrefix("refs/"), ({ name }) => name);
      for (let at = 0; at < names.length; at += linesPerWrite) yield linesOf(names.slice(at, at + linesPerWrite));
      yield linesOf(["HEAD"]);
    }
    if (own.length > 0) yield linesOf(own);
  }
}

function linesOf(lines: readonly ByteString[]): Uint8Array {
  return Buffer.from(`${lines.join("\n")}\n`, "latin1");
}
