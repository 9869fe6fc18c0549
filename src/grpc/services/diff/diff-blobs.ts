import { type BlobDiff, blobDiffs } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { type BinaryPair, checkBlobs, comparedBlobs } from "./compared-blobs.ts";
import { ignoredSpaces, splitPatch } from "./diff-messages.ts";

type Patch = BlobDiff["patch"];

/** Gitaly's clients get patches in messages of this size. */
const maxPatchBytes = 5 * 1024;

/** DiffBlobs: the diffs of pairs of blobs, in request order. */
export function diffBlobs(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"DiffBlobs">, call: CallContext): AsyncGenerator<ResponseOf<"DiffBlobs">> {
    const name = targetRepository(request.repository, deps.storageNames);
    checkBlobs(request);
    await using version = await openForRead(deps, name, call);
    const { files, binary } = await comparedBlobs(request, version, call.signal);
    const limitBytes = request.patchBytesLimit > 0 ? request.patchBytesLimit : Number.POSITIVE_INFINITY;
    const options = { ignoredSpace: ignoredSpaces[request.whitespaceChanges], words: request.diffMode === "DIFF_MODE_WORD", limitBytes };
    let at = 0;
    for await (const { file, patch } of blobDiffs(version, files, options, call.signal)) {
      yield* messagesOf({ file, patch: namedPatch(patch, binary[at]) }, limitBytes);
      at++;
    }
  };
}

/**
 * Replaces a binary patch with one that uses the client's names for the blobs. Before 2.43, git does not read the `-diff` attribute here.
 */
function namedPatch(patch: Patch, binary: BinaryPair | undefined): Patch {
  if (!binary || patch.sizeBytes === 0 || !(patch.isBinary || binary.isForced)) return patch;
  const content = Buffer.from(binary.line, "latin1");
  return { ...patch, content, sizeBytes: content.length, isBinary: true, linesAdded: 0, linesRemoved: 0 };
}

function* messagesOf({ file, patch }: BlobDiff, limitBytes: number): Generator<ResponseOf<"DiffBlobs">> {
  let head: ResponseOf<"DiffBlobs"> = {
    leftBlobId: file.oldOid,
    rightBlobId: file.oid,
    binary: patch.isBinary,
    patchSize: patch.sizeBytes,
    linesAdded: patch.linesAdded,
    linesRemoved: patch.linesRemoved,
    overPatchBytesLimit: patch.sizeBytes >= limitBytes,
  };
  for (const { data, isLast } of splitPatch(patch.content, maxPatchBytes)) {
    yield { ...head, patch: data, status: isLast ? "STATUS_END_OF_PATCH" : "STATUS_INCOMPLETE" };
    head = {};
  }
}
