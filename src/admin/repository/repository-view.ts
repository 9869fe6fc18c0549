import { type ByteString, CodedError, type KnownRepository, type Late } from "../../base/index.ts";
import { splitRefAndPath } from "../../content/index.ts";
import { openForRead, type Repositories, type RepositoryVersion } from "../../repository/index.ts";
import { decodeBytes, type WebRequest } from "../../web/index.ts";

/** The newest version of a repository, and what an address such as `main/src/a.c` names in it. Dispose it when the page is made. */
export interface RepositoryView extends AsyncDisposable {
  readonly repository: KnownRepository;
  readonly version: RepositoryVersion;
  /** As the address has it, for links to other pages. The default branch if the address names none. */
  readonly revision: ByteString;
  /** The full name of the branch or tag, else `revision`. */
  readonly fullName: ByteString;
  /** Without slashes at its ends; "" for the root. */
  readonly path: ByteString;
  /** Undefined if nothing was pushed yet. */
  readonly commitOid: string | undefined;
}

interface OpenDeps {
  readonly repositories: Pick<Late<Repositories>, "value">;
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

/** The repository of a page that is about one. */
export function repositoryOf({ repository }: WebRequest): KnownRepository {
  if (!repository) throw new CodedError("internal", "a repository's page was asked for without a repository");
  return repository;
}

function atHead(head: ByteString): Pick<RepositoryView, "revision" | "fullName" | "path"> {
  return { revision: head.replace(/^refs\/heads\//, ""), fullName: head, path: "" };
}
