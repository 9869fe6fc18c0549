import type { ByteString } from "../../../base/index.ts";
import { checkRevisions, mapAhead, splitRevisionPath } from "../../../operations/read/index.ts";
import type { _gitaly_CheckObjectsExistResponse_RevisionExistence as RevisionExistence } from "../../../proto/gen/gitaly/CheckObjectsExistResponse.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { chunkedAsync } from "../chunked.ts";
import { withErrorPrefix } from "../error-prefix.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { requestsWithVersion } from "./requests-with-version.ts";

/** CheckObjectsExist: which revisions name an object. A revision can have a path after a colon. */
export function checkObjectsExist(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    requests: AsyncIterable<RequestOf<"CheckObjectsExist">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"CheckObjectsExist">> {
    async function* results(): AsyncGenerator<RevisionExistence> {
      for await (const { request, version } of requestsWithVersion(deps, requests, call)) {
        await byteStrings(request.revisions, (revision) =>
          withErrorPrefix("invalid revision", () => checkRevisions([revision], { withPaths: true })),
        );
        yield* mapAhead(request.revisions, async (name) => ({ name, exists: await exists(version, name.toString("latin1"), call.signal) }));
      }
    }
    for await (const revisions of chunkedAsync(results(), ({ name }) => (name?.length ?? 0) + 16)) yield { revisions };
  };
}

async function exists(version: RepositoryVersion, name: ByteString, signal: AbortSignal): Promise<boolean> {
  const { revision, path } = splitRevisionPath(name);
  const options = path === undefined ? {} : ({ as: "tree", path: path.replace(/\/$/, "") } as const);
  return (await version.describeObject(revision, options, signal)) !== undefined;
}
