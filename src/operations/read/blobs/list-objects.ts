import type { ByteString } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { resolveRevisions } from "../revisions/resolve-revisions.ts";

export interface ListedObject {
  readonly oid: string;
  /** The path at which it was first seen. Empty if a revision names the object itself. */
  readonly path: ByteString;
}

/**
 * Yields the blobs or annotated tags reachable from `revisions`, each once, in commit order. Omits blobs of `belowBytes` or more. Errors:
 * those of `resolveRevisions` and `RepositoryVersion.output`.
 */
export async function* listReachable(
  version: RepositoryVersion,
  revisions: readonly ByteString[],
  options: { readonly type: "blob" | "tag"; readonly belowBytes?: number },
  signal: AbortSignal,
): AsyncGenerator<ListedObject> {
  const lines = await resolveRevisions(version, revisions, signal);
  if (lines.size === 0) return;
  const filters = [
    `--filter=object:type=${options.type}`,
    ...(options.belowBytes === undefined ? [] : [`--filter=blob:limit=${options.belowBytes}`]),
  ];
  const flags = ["--objects", "--in-commit-order", "--stdin", ...filters, "--filter-provided-objects"];
  const output = version.output({ command: "rev-list", flags, input: `${[...lines].join("\n")}\n` }, signal);
  for await (const found of readLines(output)) {
    for (const line of found) {
      const space = line.indexOf(" ");
      yield space === -1 ? { oid: line, path: "" } : { oid: line.slice(0, space), path: line.slice(space + 1) };
    }
  }
}

/** Yields every blob or commit of the repository, including unreachable ones. Sorting them by id is slower. */
export async function* listAll(
  version: Pick<RepositoryVersion, "output">,
  options: { readonly type: "blob" | "commit"; readonly isSorted: boolean },
  signal: AbortSignal,
): AsyncGenerator<{ readonly oid: string; readonly sizeBytes: number }> {
  const flags = ["--batch-check", "--batch-all-objects", "--buffer", ...(options.isSorted ? [] : ["--unordered"])];
  for await (const lines of readLines(version.output({ command: "cat-file", flags }, signal))) {
    for (const line of lines) {
      const [oid = "", type, size] = line.split(" ");
      if (type === options.type) yield { oid, sizeBytes: Number(size) };
    }
  }
}
