import { CodedError } from "../../../base/index.ts";
import { type CallContext, checkStorageName, type RequestOf, type ResponseOf } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { chunked } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { repositoryInfo } from "./repository-info.ts";

const pageSize = 1000;
const maxTextBytes = 1024;
/** Upper bound for the encoded size of an entry without its path and branch. */
const infoOverheadBytes = 256;

/**
 * ListRepositories: lists repositories in byte order of their paths. A limit of 0 lists all. In a cluster, the call reads
 * the catalog, and fails if the database fails.
 */
export function listRepositories(deps: Pick<ServicesDeps, "repositories" | "view" | "clock" | "storageNames">) {
  return async function* (request: RequestOf<"ListRepositories">, call: CallContext): AsyncGenerator<ResponseOf<"ListRepositories">> {
    const storageName = request.storageName || (deps.storageNames[0] ?? "");
    checkStorageName(storageName, deps.storageNames);
    const { generations } = deps.repositories();
    if (request.scanStore && generations) {
      for await (const paths of generations.storedPaths(call.signal)) {
        for (const chunk of chunked(paths, (path) => 3 * path.length))
          yield { repositories: chunk.map((relativePath) => ({ relativePath })) };
      }
      return;
    }
    const prefix = checkText("prefix", request.prefix);
    let after = checkText("page_token", request.paginationParams?.pageToken ?? "");
    const limit = request.paginationParams?.limit ?? 0;
    let left = limit > 0 ? limit : Number.POSITIVE_INFINITY;
    const consistency = new CallerConsistency(deps, call);
    for (let more = true; more && left > 0; ) {
      // One extra entry shows whether there is a next page.
      const wanted = Math.min(left, pageSize - 1);
      const found = await deps.repositories().list({ storageName, prefix, after, limit: wanted + 1 }, call.signal, consistency.caller);
      const entries = found.slice(0, wanted);
      more = found.length > entries.length;
      left -= entries.length;
      after = entries.at(-1)?.path ?? after;
      yield* messages(
        entries.map((entry) => repositoryInfo(entry, deps.view().ring.replicas)),
        more && left === 0 ? after : "",
      );
    }
    consistency.setTrailer();
  };
}

function* messages(infos: readonly ReturnType<typeof repositoryInfo>[], nextCursor: string): Generator<ResponseOf<"ListRepositories">> {
  let remaining = infos.length;
  const sizeOf = (info: ReturnType<typeof repositoryInfo>) => 3 * info.relativePath.length + info.defaultBranch.length + infoOverheadBytes;
  for (const repositories of chunked(infos, sizeOf)) {
    remaining -= repositories.length;
    yield { repositories, ...(remaining === 0 && nextCursor !== "" ? { paginationCursor: { nextCursor } } : {}) };
  }
}

function checkText(field: string, text: string): string {
  if (Buffer.byteLength(text) > maxTextBytes || text.includes("\0") || !text.isWellFormed()) {
    throw new CodedError("invalid_argument", "prefix and page_token must be text of at most 1024 bytes", { field });
  }
  return text;
}
