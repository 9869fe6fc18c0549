import { type ByteString, CodedError, type KnownRepository, type LateInit } from "../../../base/index.ts";
import { splitRefAndPath } from "../../../operations/read/index.ts";
import { openForRead, type Repositories, type RepositoryVersion } from "../../../repository/index.ts";
import { decodeBytes, type WebRequest } from "../../site/index.ts";

/**
 * The newest version of a repository, and what a URL path such as `main/src/a.c` resolves to in it. Dispose it when the page is rendered.
 */
export interface RepositoryView extends AsyncDisposable {
  readonly repository: KnownRepository;
  readonly version: RepositoryVersion;
  /** As in the URL, for links to other pages. The default branch if the URL names none. */
  readonly revision: ByteString;
  /** The full name of the branch or tag, else `revision`. */
  readonly fullName: ByteString;
  /** Without leading or trailing slashes; "" for the root. */
  readonly path: ByteString;
  /** Undefined if nothing was pushed yet. */
  readonly commitOid: string | undefined;
}

interface OpenDeps {
  readonly repositories: Pick<LateInit<Repositories>, "value">;
}

/** Opens the repository of a request. `rest` is `REVISION/PATH` as it stands in the address. Errors: `not_found`, those of `openForRead`. */
export async function openView(request: WebRequest, rest: string, deps: OpenDeps): Promise<RepositoryView> {
  const repository = repositoryOf(request);
  const text = decodeBytes(rest);
  const version = await openForRead(deps, repository, request);
  try {
    const isDefault = text === "";
    const named = isDefault ? atHead(version.head) : splitRefAndPath(version, text);
    const commit =
      isDefault && !version.refs.get(version.head)
        ? undefined
        : await version.describeObject(named.fullName, { as: "commit" }, request.signal);
    if (!commit && !isDefault) throw new CodedError("not_found", "the repository has no such branch, tag or commit");
    return { ...named, repository, version, commitOid: commit?.oid, [Symbol.asyncDispose]: () => version[Symbol.asyncDispose]() };
  } catch (error) {
    await version[Symbol.asyncDispose]();
    throw error;
  }
}

/** The repository of a request for a repository page. */
export function repositoryOf({ repository }: WebRequest): KnownRepository {
  if (!repository) throw new CodedError("internal", "a repository's page was asked for without a repository");
  return repository;
}

function atHead(head: ByteString): Pick<RepositoryView, "revision" | "fullName" | "path"> {
  return { revision: head.replace(/^refs\/heads\//, ""), fullName: head, path: "" };
}
