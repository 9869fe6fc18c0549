import { type ByteString, CodedError } from "../../../base/index.ts";
import { generatedHeadBytes, isGenerated, openObject, readAll } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import { chunked } from "../chunked.ts";
import { requestsWithVersion } from "../commit/requests-with-version.ts";
import { withErrorPrefix } from "../error-prefix.ts";
import type { ServicesDeps } from "../services-deps.ts";

type Request = RequestOf<"CheckBlobsGenerated">;

/** CheckBlobsGenerated: which blobs are generated files. Each request gets its own responses. */
export function checkBlobsGenerated(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (requests: AsyncIterable<Request>, call: CallContext): AsyncGenerator<ResponseOf<"CheckBlobsGenerated">> {
    for await (const { request, version } of requestsWithVersion(deps, requests, call)) {
      withErrorPrefix("validating request", () => check(request));
      const results: { revision: Buffer; generated: boolean }[] = [];
      for (const { revision, path } of request.blobs) {
        const head = await readBlobHead(version, revision.toString("latin1"), call.signal);
        results.push({ revision, generated: isGenerated(path.toString("latin1"), head) });
      }
      for (const blobs of chunked(results, ({ revision }) => revision.length + 16)) yield { blobs };
    }
  };
}

function check({ blobs }: Request): void {
  if (blobs.length === 0) throw new CodedError("invalid_argument", "empty blobs");
  for (const { revision, path } of blobs) {
    // A path may follow the revision.
    checkRevision(revision.toString("latin1").split(":", 1)[0] as string);
    if (path.length === 0) throw new CodedError("invalid_argument", "empty path");
  }
}

async function readBlobHead(version: RepositoryVersion, revision: ByteString, signal: AbortSignal): Promise<ByteString> {
  const colon = revision.indexOf(":");
  const found =
    colon === -1 ? undefined : await version.describeObject(revision.slice(0, colon), { path: revision.slice(colon + 1) }, signal);
  const name = colon === -1 ? revision : found?.oid;
  const object = name === undefined ? undefined : await openObject(version, name, generatedHeadBytes, signal);
  if (!object) throw new CodedError("not_found", "reading object: object not found");
  if (object.type !== "blob") throw new CodedError("invalid_argument", "object is not a blob");
  return (await readAll(object.chunks)).toString("latin1");
}
