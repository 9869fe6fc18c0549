import { type ByteString, CodedError } from "../../../base/index.ts";
import { splitRefAndPath, unambiguousName } from "../../../operations/read/index.ts";
import { openForRead, type Repositories, type RepositoryVersion } from "../../../repository/index.ts";
import { decodeBytes, type WebRequest } from "../../site/index.ts";
import { type LinkedRepository, linkedRepository } from "../layout/page-url.ts";

/**
 * The newest version of a repository, and what a URL path such as `main/src/a.c` resolves to in it. Dispose it when the page is rendered.
 */
export interface PageLocation extends AsyncDisposable {
  readonly repository: LinkedRepository;
  readonly version: RepositoryVersion;
  /** That of the request. */
  readonly signal: AbortSignal;
  /** For links to other pages: it means the same revision whatever path follows. The default branch if the URL names none. */
  readonly revision: ByteString;
  /** The full name of the branch or tag, else `revision`. */
  readonly fullName: ByteString;
  /** Without leading or trailing slashes; "" for the root. */
  readonly path: ByteString;
  /** Undefined if the URL names no revision and the default branch does not exist. */
  readonly commitOid: string | undefined;
}

interface OpenDeps {
  readonly repositories: () => Repositories;
  readonly storageNames: readonly string[];
}

/** Opens the repository of a request. `rest` is `REVISION/PATH` as it stands in the address. Errors: `not_found`, those of `openForRead`. */
export async function openView(request: WebRequest, rest: string, deps: OpenDeps): Promise<PageLocation> {
  const repository = repositoryOf(request, deps);
  const { signal } = request;
  const text = decodeBytes(rest);
  const version = await openForRead(deps, repository, request);
  try {
    const isDefault = text === "";
    const named = isDefault ? { revision: "", fullName: version.head, path: "" } : splitRefAndPath(version, text);
    const commit =
      isDefault && !version.refs.get(version.head) ? undefined : await version.describeObject(named.fullName, { as: "commit" }, signal);
    if (!commit && !isDefault) throw new CodedError("not_found", "the repository has no such branch, tag or commit");
    const revision = named.revision === named.fullName ? named.revision : unambiguousName(version, named.fullName);
    return {
      ...named,
      revision,
      repository,
      version,
      signal,
      commitOid: commit?.oid,
      [Symbol.asyncDispose]: () => version[Symbol.asyncDispose](),
    };
  } catch (error) {
    await version[Symbol.asyncDispose]();
    throw error;
  }
}

/** The repository of a request for a repository page. */
export function repositoryOf(request: WebRequest, deps: Pick<OpenDeps, "storageNames">): LinkedRepository {
  const { repository } = request;
  if (!repository) throw new CodedError("internal", "a repository's page was asked for without a repository");
  return linkedRepository(repository, request, deps);
}
