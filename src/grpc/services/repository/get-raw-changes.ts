import { type ByteString, CodedError, toByteString } from "../../../base/index.ts";
import { treeOid } from "../../../git/index.ts";
import { type ChangeStatus, changedFiles, fileSizes, type SizedFile } from "../../../operations/read/index.ts";
import type { _gitaly_GetRawChangesResponse_RawChange as RawChange } from "../../../proto/gen/gitaly/GetRawChangesResponse.ts";
import { checkRevision, isZeroOid } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { chunkedAsync } from "../chunked.ts";
import { fileBytes } from "../diff/diff-messages.ts";
import { quoted } from "../quoted.ts";
import type { ServicesDeps } from "../services-deps.ts";

const operations = {
  A: "ADDED",
  C: "COPIED",
  D: "DELETED",
  M: "MODIFIED",
  R: "RENAMED",
  T: "TYPE_CHANGED",
} as const satisfies Readonly<Record<ChangeStatus, string>>;

/** GetRawChanges: the files that a push changed, with their sizes. The all-zero id means that the ref does not exist. */
export function getRawChanges(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"GetRawChanges">, call: CallContext): AsyncGenerator<ResponseOf<"GetRawChanges">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const from = toByteString(request.fromRevision);
    const to = toByteString(request.toRevision);
    for (const revision of [from, to]) if (revision !== "") checkRevision(revision);
    await using version = await openForRead(deps, name, call);
    const oldTree = await findTree(version, from, "from", call.signal);
    const newTree = await findTree(version, to, "to", call.signal);
    if (isZeroOid(to)) return;
    const files = changedFiles(version, [{ oldTree, newTree }], { renamedFrom: 50 }, call.signal);
    const sizeOf = ({ file }: SizedFile) => fileBytes(file);
    for await (const group of chunkedAsync(fileSizes(version, files, call.signal), sizeOf)) yield { rawChanges: group.map(toMessage) };
  };
}

/** Errors: `invalid_argument` if the revision names no commit or tree. */
async function findTree(version: RepositoryVersion, revision: ByteString, field: "from" | "to", signal: AbortSignal): Promise<string> {
  if (isZeroOid(revision)) return treeOid(new Uint8Array(), version.objectFormat);
  const tree = revision !== "" && (await version.describeObject(revision, { as: "tree" }, signal));
  if (!tree) throw new CodedError("invalid_argument", `invalid '${field}' revision: ${quoted(revision)}`);
  return tree.oid;
}

function toMessage({ file, blob }: SizedFile): RawChange {
  return {
    ...(blob ? { blobId: blob.oid, size: String(blob.sizeBytes) } : {}),
    operation: operations[file.status],
    oldMode: file.oldMode,
    newMode: file.mode,
    ...(file.status === "D" ? {} : { newPathBytes: Buffer.from(file.path, "latin1") }),
    ...(file.status === "A" ? {} : { oldPathBytes: Buffer.from(file.oldPath, "latin1") }),
  };
}
