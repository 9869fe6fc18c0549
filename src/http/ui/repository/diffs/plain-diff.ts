import type { ByteString } from "../../../../base/index.ts";
import { treeOid } from "../../../../git/index.ts";
import {
  Attributes,
  encodingOf,
  encodingSampleBytes,
  fileEncoding,
  formatPatch,
  isUtf16,
  streamRawDiff,
  withoutLastCharacter,
} from "../../../../operations/read/index.ts";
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

/** Responds with the output of `git diff` or `git format-patch`, unchanged. The charset is detected in its start. */
export async function plainDiffResponse(version: RepositoryVersion, options: PlainDiffOptions, signal: AbortSignal): Promise<WebResponse> {
  const { newCommit, format, path } = options;
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of outputOf(version, options, signal)) {
    chunks.push(chunk);
    sizeBytes += chunk.length;
    if (sizeBytes >= encodingSampleBytes) break;
  }
  const start = Buffer.concat(chunks);
  const isWhole = sizeBytes < encodingSampleBytes;
  const isOneFile = format === "diff" && path !== "";
  const charset = isOneFile
    ? await fileEncoding(start, path, new Attributes(version, newCommit), signal)
    : encodingOf(isWhole ? start : withoutLastCharacter(start));
  // A long diff is generated again, so that no git process is left waiting if the body is never read.
  return plainTextResponse(isWhole ? start : outputOf(version, options, signal), isUtf16(charset) ? undefined : charset);
}

function outputOf(
  version: RepositoryVersion,
  { oldCommit, newCommit, format, path }: PlainDiffOptions,
  signal: AbortSignal,
): AsyncIterable<Uint8Array> {
  if (format === "patch") return formatPatch(version, { oldCommit, newCommit }, signal);
  const oldTree = oldCommit ?? treeOid(new Uint8Array(), version.objectFormat);
  const paths = path === "" ? [] : [`:(literal)${path}`];
  return streamRawDiff(version, { oldTree, newTree: newCommit, paths }, signal);
}

/** A response that browsers show as text, whatever its content. */
export function plainTextResponse(body: WebResponse["body"], charset = "utf-8"): WebResponse {
  return { headers: { "Content-Type": `text/plain; charset=${charset}` }, body };
}
