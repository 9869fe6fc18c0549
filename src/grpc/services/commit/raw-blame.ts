import { type ByteString, CodedError } from "../../../base/index.ts";
import { blame, checkRevisions, countLines, splitRevisionPath } from "../../../operations/read/index.ts";
import type { RawBlameError } from "../../../proto/gen/gitaly/RawBlameError.ts";
import { checkRevision, oidLength } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { splitBytes } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { localPath } from "./local-path.ts";

/** This many commit ids fit on a command line. */
const maxIgnoredCommits = 16 * 1024;
const maxListBytes = 4 * 1024 * 1024;

/** RawBlame: the output of `git blame --porcelain` for a file. */
export function rawBlame(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"RawBlame">, call: CallContext): AsyncGenerator<ResponseOf<"RawBlame">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = request.revision.toString("latin1");
    checkRevision(revision);
    if (request.path.length === 0) throw new CodedError("invalid_argument", "empty Path");
    const path = localPath(request.path.toString("latin1"));
    if (path === undefined) throw new CodedError("invalid_argument", "path escapes repository root");
    const range = parseRange(request.range.toString("latin1"));
    const list = request.ignoreRevisionsBlob.toString("latin1");
    if (list !== "") checkRevisions([list], { withPaths: true });

    await using version = await openForRead(deps, name, call);
    const commit = await version.describeObject(revision, { as: "commit" }, call.signal);
    if (!commit) throw new CodedError("failed_precondition", "revision names no commit");
    const ignored = list === "" ? [] : await readIgnored(version, list, call.signal);
    const file = await version.describeObject(commit.oid, { as: "tree", path }, call.signal);
    if (file?.type !== "blob") throw blameError("not_found", "path not found in revision", { pathNotFound: { path: request.path } });
    if (range) {
      const actualLines = await countLines(version, file, call.signal);
      const isOutside = Math.min(...range) > actualLines;
      if (isOutside) throw blameError("invalid_argument", "range is outside of the file length", { outOfRange: { actualLines } });
    }
    const output = blame(version, { commitOid: commit.oid, path, range, ignored }, call.signal);
    for await (const chunk of output) for (const data of splitBytes(chunk)) yield { data };
  };
}

function parseRange(text: string): readonly [number, number] | undefined {
  if (text === "") return undefined;
  const match = /^([0-9]{1,9}),([0-9]{1,9})$/.exec(text);
  const [first, last] = [Number(match?.[1]), Number(match?.[2])];
  if (!(first > 0 && last > 0)) throw new CodedError("invalid_argument", "invalid Range");
  return [first, last];
}

/** Reads a list of commits to ignore, as `git blame --ignore-revs-file` does: one id per line, and comments. */
async function readIgnored(version: RepositoryVersion, list: ByteString, signal: AbortSignal): Promise<readonly string[]> {
  const { revision, path } = splitRevisionPath(list);
  const blob = await version.describeObject(revision, path === undefined ? {} : { as: "tree", path }, signal);
  const detail = { resolveIgnoreRevs: { ignoreRevisionsBlob: Buffer.from(list, "latin1") } };
  if (!blob) throw blameError("not_found", "cannot resolve ignore-revs blob", detail);
  if (blob.type !== "blob") throw blameError("invalid_argument", "ignore revision is not a blob", detail);
  if (blob.sizeBytes > maxListBytes) throw new CodedError("limit_exceeded", "list of commits to ignore is too large");
  const text = Buffer.from((await version.readObject(blob.oid, {}, signal))?.content ?? []).toString("latin1");
  const oids = new Set<string>();
  for (const line of text.split("\n")) {
    const oid = line.replace(/#.*/, "").trim();
    if (oid === "") continue;
    if (oid.length !== oidLength(version.objectFormat) || !/^[0-9a-f]+$/i.test(oid)) {
      const content = Buffer.from(`${oid}\n`, "latin1");
      throw blameError("not_found", "invalid object name", { invalidIgnoreRevsFormat: { content } });
    }
    // Git rejects unknown commits, but only if they are passed as arguments.
    const commit = await version.describeObject(oid, { as: "commit" }, signal);
    if (commit) oids.add(commit.oid);
  }
  if (oids.size > maxIgnoredCommits)
    throw new CodedError("limit_exceeded", "list has too many commits to ignore", { limit: maxIgnoredCommits });
  return [...oids];
}

function blameError(code: "not_found" | "invalid_argument", message: string, error: RawBlameError): DetailedError {
  return new DetailedError(code, message, { type: "gitaly.RawBlameError", message: error });
}
