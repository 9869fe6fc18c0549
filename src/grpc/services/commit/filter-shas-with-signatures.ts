import { readObjects } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { parseCommit } from "./parse-commit.ts";
import { requestsWithVersion } from "./requests-with-version.ts";

/** FilterShasWithSignatures: responds to each request with those of its commits that are signed. */
export function filterShasWithSignatures(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    requests: AsyncIterable<RequestOf<"FilterShasWithSignatures">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"FilterShasWithSignatures">> {
    for await (const { request, version } of requestsWithVersion(deps, requests, call)) {
      const revisions = await byteStrings(request.shas, checkRevision);
      const shas: Buffer[] = [];
      for await (const { revision, object } of readObjects(version, revisions, { as: "commit" }, call.signal)) {
        const isSigned = object && parseCommit(object.oid, object.content).signatureType !== "NONE";
        if (isSigned) shas.push(Buffer.from(revision, "latin1"));
      }
      yield { shas };
    }
  };
}
