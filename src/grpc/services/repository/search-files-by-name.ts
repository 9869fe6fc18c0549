import { RE2JS, RE2JSException } from "re2js";
import { CodedError, toByteString } from "../../../base/index.ts";
import { walkTree } from "../../../operations/read/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { chunkedAsync } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkSearch } from "./check-search.ts";

const maxFilterBytes = 1000;

/**
 * SearchFilesByName: the files at or below the path `query` that match the regular expression `filter`. Without any, one empty message.
 */
export function searchFilesByName(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"SearchFilesByName">, call: CallContext): AsyncGenerator<ResponseOf<"SearchFilesByName">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = checkSearch(request);
    const filter = request.filter === "" ? undefined : compileFilter(request.filter);
    await using version = await openForRead(deps, name, call);
    const tree = await version.describeObject(revision, { as: "tree" }, call.signal);
    let count = 0;
    const found = tree ? matchingFiles(version, tree.oid, request, filter, call.signal) : (async function* () {})();
    for await (const files of chunkedAsync(found, ({ length }) => length + 8)) {
      count += files.length;
      yield { files };
    }
    if (count === 0) yield {};
  };
}

async function* matchingFiles(
  version: RepositoryVersion,
  treeOid: string,
  { query, offset, limit }: RequestOf<"SearchFilesByName">,
  filter: RE2JS | undefined,
  signal: AbortSignal,
): AsyncGenerator<Buffer> {
  let index = 0;
  for await (const entries of walkTree(version, treeOid, { paths: [toByteString(query)] }, signal)) {
    for (const entry of entries) {
      const path = Buffer.from(entry.path, "latin1");
      if (filter && !filter.test(path.toString("utf8"))) continue;
      if (++index > offset) yield path;
      if (limit > 0 && index >= offset + limit) return;
    }
  }
}

/** Compiles a regular expression with RE2, which always matches in linear time. Errors: `invalid_argument`. */
function compileFilter(filter: string): RE2JS {
  if (Buffer.byteLength(filter) > maxFilterBytes) throw new CodedError("invalid_argument", "filter exceeds maximum length");
  try {
    return RE2JS.compile(filter);
  } catch (error) {
    if (!(error instanceof RE2JSException)) throw error;
    throw new CodedError("invalid_argument", `filter did not compile: ${error.message}`);
  }
}
