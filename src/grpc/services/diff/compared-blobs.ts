import { type ByteString, CodedError, mapInSlices } from "../../../base/index.ts";
import { Attributes, type ChangedFile, type ChangeStatus, splitRevisionPath } from "../../../operations/read/index.ts";
import type { ChangedPaths__Output } from "../../../proto/gen/gitaly/ChangedPaths.ts";
import type { DiffBlobsRequest__Output } from "../../../proto/gen/gitaly/DiffBlobsRequest.ts";
import { checkRevision, isZeroOid, oidLength } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { objectIdProblem } from "../object-id.ts";
import { statusNames } from "./diff-messages.ts";

const fileMode = 0o100644;

/** Errors: `invalid_argument`. */
export function checkBlobs({ blobPairs, rawInfo, whitespaceChanges }: DiffBlobsRequest__Output): void {
  const refuse = (problem: string) => {
    throw new CodedError("invalid_argument", problem);
  };
  if (blobPairs.length === 0 && rawInfo.length === 0) refuse("request contains no file pairs to diff");
  if (blobPairs.length > 0 && rawInfo.length > 0) refuse("blob pairs and raw info both used in request");
  if (blobPairs.length > 0 && whitespaceChanges !== "WHITESPACE_CHANGES_UNSPECIFIED") {
    refuse("whitespace changes cannot be ignored when blob pairs are provided");
  }
  for (const { oldBlobId, newBlobId, path, oldPath, status } of rawInfo) {
    if (oldBlobId === "" || newBlobId === "") refuse("raw info entry missing blob IDs");
    if (path.length === 0) refuse("raw info entry missing path");
    if ((status === "RENAMED" || status === "COPIED") && oldPath.length === 0) refuse("rename/copy raw info entry missing old path");
  }
}

/** A pair of blobs as a binary file. */
export interface BinaryPair {
  /** The "Binary files differ" line that replaces a patch. */
  readonly line: ByteString;
  /** Whether `.gitattributes` marks the file as binary, regardless of its content. */
  readonly isForced: boolean;
}

export interface ComparedBlobs {
  readonly files: readonly ChangedFile[];
  /** Empty if the files have names of their own. */
  readonly binary: readonly BinaryPair[];
}

/** The blob pairs of a validated request, as files. Errors: `invalid_argument` if an object is not a blob. */
export async function comparedBlobs(
  { blobPairs, rawInfo }: DiffBlobsRequest__Output,
  version: RepositoryVersion,
  signal: AbortSignal,
): Promise<ComparedBlobs> {
  if (rawInfo.length > 0) return { files: await mapInSlices(rawInfo, (one) => fileOf(one, version)), binary: [] };
  const files: ChangedFile[] = [];
  const binary: BinaryPair[] = [];
  const head = version.refs.get(version.head);
  const attributes = head && new Attributes(version, head.oid);
  const isForced = async (paths: readonly (ByteString | undefined)[]) => {
    for (const path of paths) if (path !== undefined && (await attributes?.of(path, signal))?.get("diff") === "unset") return true;
    return false;
  };
  for (const [at, { leftBlob, rightBlob }] of blobPairs.entries()) {
    const left = await findBlob(leftBlob.toString("latin1"), "left", version, signal);
    const right = await findBlob(rightBlob.toString("latin1"), "right", version, signal);
    if (left.oid === right.oid) throw new CodedError("invalid_argument", "left and right blob revisions resolve to same OID");
    // Each file needs a name. Attributes apply only to blobs that were named by a path.
    const name = left.path ?? right.path ?? String(at).padStart(8, "0");
    files.push({
      status: isZeroOid(left.oid) ? "A" : isZeroOid(right.oid) ? "D" : "M",
      path: name,
      oldPath: name,
      oldMode: fileMode,
      mode: fileMode,
      oldOid: left.oid,
      oid: right.oid,
    });
    const line = `Binary files a/${left.path ?? left.oid} and b/${right.path ?? right.oid} differ\n`;
    binary.push({ line, isForced: await isForced([left.path, right.path]) });
  }
  return { files, binary };
}

/** Errors: `invalid_argument`. */
function fileOf({ path, oldPath, status, ...info }: ChangedPaths__Output, { objectFormat }: RepositoryVersion): ChangedFile {
  for (const oid of [info.oldBlobId, info.newBlobId]) {
    if (oid.length !== oidLength(objectFormat) || !/^[0-9a-f]+$/.test(oid)) {
      throw new CodedError("invalid_argument", "raw info entry has an invalid blob ID", { oid: oid.slice(0, 200) });
    }
  }
  const letter = (Object.keys(statusNames) as ChangeStatus[]).find((one) => statusNames[one] === status);
  return {
    status: letter ?? "M",
    path: path.toString("latin1"),
    oldPath: (oldPath.length > 0 ? oldPath : path).toString("latin1"),
    oldMode: info.oldMode || fileMode,
    mode: info.newMode || fileMode,
    oldOid: info.oldBlobId,
    oid: info.newBlobId,
  };
}

interface FoundBlob {
  readonly oid: string;
  /** Undefined if the blob was named by its id. */
  readonly path?: ByteString;
}

/** Finds a blob by its id or as `REVISION:PATH`. The all-zero id means no blob. */
async function findBlob(text: ByteString, side: "left" | "right", version: RepositoryVersion, signal: AbortSignal): Promise<FoundBlob> {
  const refuse = (problem: string) => new CodedError("invalid_argument", `getting ${side} blob info: ${problem}`, { revision: text });
  const { revision, path } = splitRevisionPath(text);
  if (path === undefined) {
    const problem = objectIdProblem(revision, version.objectFormat);
    if (problem) throw refuse(`validating blob ID: ${problem}`);
    if (isZeroOid(revision)) return { oid: revision };
  }
  checkRevision(revision);
  const object = await version.describeObject(revision, path ? { as: "tree", path } : {}, signal);
  if (!object) throw refuse("getting revision info: object not found");
  if (object.type !== "blob") throw refuse("revision is not blob");
  return { oid: object.oid, ...(path ? { path } : {}) };
}
