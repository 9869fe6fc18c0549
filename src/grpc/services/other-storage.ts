import { type ByteString, CodedError, checkRelativePath, parseJson, type RepositoryName } from "../../base/index.ts";
import type { OpenBundle } from "../../git/index.ts";
import type { Repository__Output } from "../../proto/gen/gitaly/Repository.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import type { CallContext } from "../server/index.ts";

/** A repository in another storage, with its server's address as GitLab passes it. */
export interface RemoteName extends RepositoryName {
  readonly address: string;
  /** "" if the server needs none. */
  readonly token: string;
}

/** A connection to a repository in another storage, on a Gitaly server or a cluster. Methods fail with the server's errors. */
export interface RemoteRepository extends AsyncDisposable {
  /** Undefined if there is no such repository. */
  describe(signal: AbortSignal): Promise<{ readonly objectFormat: ObjectFormat; readonly head: ByteString } | undefined>;
  hasBranches(signal: AbortSignal): Promise<boolean>;
  /** Undefined if the revision names no commit. */
  findCommit(revision: ByteString, signal: AbortSignal): Promise<string | undefined>;
  /** The full names of its branches and tags. */
  branchesAndTags(signal: AbortSignal): Promise<readonly ByteString[]>;
  /** A ref that points at the commit, or else a branch that contains it. */
  refWith(oid: string, signal: AbortSignal): Promise<ByteString | undefined>;
  /**
   * A bundle of all refs, or at least of those that `patterns` name. It may lack the history of the ids in patterns that start with `^`.
   * Undefined if it is empty.
   */
  bundle(patterns: readonly ByteString[] | undefined, signal: AbortSignal): Promise<OpenBundle | undefined>;
  /** A tar archive, or nothing. */
  customHooks(signal: AbortSignal): AsyncIterable<Uint8Array>;
}

type Named = Pick<Repository__Output, "storageName" | "relativePath">;

/**
 * Finds the server of a repository in the metadata `gitaly-servers`, which is JSON in base64. Undefined if its storage is not there. Errors:
 * `invalid_argument`, `invalid_path`.
 */
export function remoteName(call: Pick<CallContext, "metadata">, { storageName, relativePath }: Named): RemoteName | undefined {
  const text = call.metadata("gitaly-servers");
  if (text === undefined) return undefined;
  const servers = parseJson(Buffer.from(text, "base64").toString());
  if (typeof servers !== "object" || servers === null) throw new CodedError("invalid_argument", "metadata gitaly-servers is malformed");
  const { address, token } = (servers as Record<string, Record<string, unknown> | null | undefined>)[storageName] ?? {};
  if (typeof address !== "string") return undefined;
  return { storageName, relativePath: checkRelativePath(relativePath), address, token: typeof token === "string" ? token : "" };
}

/** Like `remoteName`, but undefined for this node's own storages, which it reads directly. */
export function foreignName(
  call: Pick<CallContext, "metadata">,
  repository: Named,
  ownStorages: readonly string[],
): RemoteName | undefined {
  return ownStorages.includes(repository.storageName) ? undefined : remoteName(call, repository);
}
