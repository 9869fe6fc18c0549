import type { ByteString } from "../../../../base/index.ts";
import { treeOid } from "../../../../git/index.ts";
import { formatPatch, streamRawDiff } from "../../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";
import type { WebResponse } from "../../../site/index.ts";

/** Selects a diff to send as plain text. */
export interface PlainDiffOptions {
  /** Undefined for a root commit. */
  readonly oldCommit: string | undefined;
  readonly newCommit: string;
  /** `diff`: what `git apply` takes. `patch`: a mail for each commit, for `git am`. */
  readonly format: "diff" | "patch";
  /** The only file of a `diff`; "" for all. */
  readonly path: ByteString;
}

/** Responds with the output of `git diff` or `git format-patch`. */
export function plainDiffResponse(
  version: RepositoryVersion,
  { oldCommit, newCommit, format, path }: PlainDiffOptions,
  signal: AbortSignal,
): WebResponse {
  if (format === "patch") return plainTextResponse(formatPatch(version, { oldCommit, newCommit }, signal));
  const oldTree = oldCommit ?? treeOid(new Uint8Array(), version.objectFormat);
  const paths = path === "" ? [] : [`:(literal)${path}`];
  return plainTextResponse(streamRawDiff(version, { oldTree, newTree: newCommit, paths }, signal));
}

/** A response that browsers show as text, whatever its content. */
export function plainTextResponse(body: WebResponse["body"], charset = "utf-8"): WebResponse {
  return { headers: { "Content-Type": `text/plain; charset=${charset}` }, body };
}
