import { isUtf8 } from "node:buffer";
import { CodedError } from "../../../base/index.ts";
import { type ConflictedFile, Draft, listConflicts, readMarkedFile } from "../../../operations/write/index.ts";
import type { ConflictFile } from "../../../proto/gen/gitaly/ConflictFile.ts";
import type { ConflictFileHeader } from "../../../proto/gen/gitaly/ConflictFileHeader.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { checkRequired } from "../check-required.ts";
import { chunkedAsync, splitBytes } from "../chunked.ts";
import { findCommit } from "../find-commit.ts";
import type { ServicesDeps } from "../services-deps.ts";

const maxMessageBytes = 128 * 1024;

/** ListConflictFiles: the conflicted files of a merge, with conflict markers. */
export function listConflictFiles(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListConflictFiles">, call: CallContext): AsyncGenerator<ResponseOf<"ListConflictFiles">> {
    const name = targetRepository(request.repository, deps.storageNames);
    checkRequired(request, { ourCommitOid: "empty OurCommitOid", theirCommitOid: "empty TheirCommitOid" });
    await using version = await openForRead(deps, name, call);
    const files = filesOf(version, request, call.signal);
    for await (const part of chunkedAsync(files, ({ content }) => content?.length ?? 0, maxMessageBytes)) yield { files: part };
  };
}

async function* filesOf(
  version: RepositoryVersion,
  request: RequestOf<"ListConflictFiles">,
  signal: AbortSignal,
): AsyncGenerator<ConflictFile> {
  const { ourCommitOid, theirCommitOid, allowTreeConflicts, skipContent } = request;
  const sides = {
    ours: await commitOf(version, "our", ourCommitOid, signal),
    theirs: await commitOf(version, "their", theirCommitOid, signal),
  };
  await using draft = await Draft.begin(version);
  const { tree, files } = await listConflicts(draft, sides, signal);
  for (const file of files) {
    if (!allowTreeConflicts && (file.ourPath === "" || file.theirPath === "")) {
      throw new CodedError("failed_precondition", "conflict side missing", { path: file.path });
    }
    yield { header: headerOf(file, ourCommitOid) };
    if (skipContent) continue;
    const { formatted } = await readMarkedFile(draft, tree, file, sides, signal).catch((error: unknown) => {
      if (!CodedError.is(error, "not_found")) throw error;
      throw new CodedError("failed_precondition", "getting objectreader: object not found", error.fields);
    });
    const content = Buffer.from(formatted, "latin1");
    if (!isUtf8(content)) throw new CodedError("failed_precondition", "unsupported encoding", { path: file.path });
    for (const piece of splitBytes(content)) yield { content: piece };
  }
}

async function commitOf(version: RepositoryVersion, side: "our" | "their", oid: string, signal: AbortSignal): Promise<string> {
  const found = await findCommit(version, oid, signal);
  if (found === undefined) throw new CodedError("failed_precondition", `could not lookup '${side}' OID: reference not found`);
  return found;
}

function headerOf({ ourPath, theirPath, ancestorPath, ourMode }: ConflictedFile, commitOid: string): ConflictFileHeader {
  const [our, their, ancestor] = [ourPath, theirPath, ancestorPath].map((path) => Buffer.from(path, "latin1")) as [Buffer, Buffer, Buffer];
  return { commitOid, ourPath: our, theirPath: their, ancestorPath: ancestor, ourMode };
}
