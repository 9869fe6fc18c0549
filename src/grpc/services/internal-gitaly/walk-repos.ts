import type { WalkReposRequest__Output } from "../../../proto/gen/gitaly/WalkReposRequest.ts";
import type { WalkReposResponse } from "../../../proto/gen/gitaly/WalkReposResponse.ts";
import { type CallContext, checkStorageName } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";

const pageSize = 1000;

/** WalkRepos: every repository of a storage. In a cluster, the call reads the catalog. */
export function walkRepos(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async function* ({ storageName }: WalkReposRequest__Output, call: CallContext): AsyncGenerator<WalkReposResponse> {
    checkStorageName(storageName, deps.storageNames);
    const consistency = new CallerConsistency(deps, call);
    for (let after: string | undefined = ""; after !== undefined; ) {
      const page = await deps.repositories().list({ storageName, prefix: "", after, limit: pageSize }, call.signal, consistency.caller);
      for (const { path, updatedAtMs } of page) {
        yield {
          relativePath: path,
          modificationTime: { seconds: Math.floor(updatedAtMs / 1000), nanos: Math.floor(updatedAtMs % 1000) * 1e6 },
        };
      }
      after = page[pageSize - 1]?.path;
    }
    consistency.setTrailer();
  };
}
