import { type DiffLimits, type DiffTotals, type FileDiff, fileDiffs } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkCompared, comparedTrees } from "./compared.ts";
import { ignoredSpaces, splitPatch } from "./diff-messages.ts";

/** Upper bounds on the limits in a request. */
const maxLimits = {
  stopAt: { files: 5000, lines: 250_000, bytes: 25_600_000 },
  collapseAfter: { files: 500, lines: 25_000, bytes: 2_560_000 },
  patchBytes: 512_000,
};

/** CommitDiff: the files that differ between two commits, with their patches as far as the limits of the request allow. */
export function commitDiff(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"CommitDiff">, call: CallContext): AsyncGenerator<ResponseOf<"CommitDiff">> {
    const name = targetRepository(request.repository, deps.storageNames);
    checkCompared(request);
    await using version = await openForRead(deps, name, call);
    const options = {
      paths: await byteStrings(request.paths),
      ignoredSpace: ignoredSpaces[request.whitespaceChanges],
      words: request.diffMode === "WORDDIFF",
      limits: limitsOf(request),
    };
    const trees = await comparedTrees(request, version, call.signal);
    for await (const diff of fileDiffs(version, trees, options, call.signal)) {
      if (diff.isOverflow && !request.collectAllPaths) yield { overflowMarker: true, endOfPatch: true };
      else yield* messagesOf(diff);
    }
  };
}

function limitsOf(request: RequestOf<"CommitDiff">): DiffLimits {
  const { enforceLimits, collapseDiffs } = request;
  const safe = { files: request.safeMaxFiles, lines: request.safeMaxLines, bytes: request.safeMaxBytes };
  const limits = { files: request.maxFiles, lines: request.maxLines, bytes: request.maxBytes };
  return {
    allPaths: request.collectAllPaths,
    ...(collapseDiffs ? { collapseAfter: clamp(safe, maxLimits.collapseAfter) } : {}),
    ...(enforceLimits
      ? {
          stopAt: clamp(limits, maxLimits.stopAt),
          patchBytes: Math.min(request.maxPatchBytes, maxLimits.patchBytes),
          patchBytesOfExtension: request.maxPatchBytesForFileExtension,
        }
      : {}),
  };
}

function clamp(sums: DiffTotals, limit: DiffTotals): DiffTotals {
  return {
    files: Math.min(sums.files, limit.files),
    lines: Math.min(sums.lines, limit.lines),
    bytes: Math.min(sums.bytes, limit.bytes),
  };
}

function* messagesOf({ file, patch, isCollapsed, isTooLarge, isOverflow }: FileDiff): Generator<ResponseOf<"CommitDiff">> {
  let head: ResponseOf<"CommitDiff"> = {
    fromPath: Buffer.from(file.oldPath, "latin1"),
    toPath: Buffer.from(file.path, "latin1"),
    fromId: file.oldOid,
    toId: file.oid,
    oldMode: file.oldMode,
    newMode: file.mode,
    binary: patch.isBinary,
    linesAdded: patch.linesAdded,
    linesRemoved: patch.linesRemoved,
    collapsed: isCollapsed,
    tooLarge: isTooLarge,
    overflowMarker: isOverflow,
  };
  for (const { data, isLast } of splitPatch(patch.content)) {
    yield { ...head, rawPatchData: data, endOfPatch: isLast };
    head = {};
  }
}
