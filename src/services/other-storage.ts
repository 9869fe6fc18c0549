import { type ByteString, CodedError, parseJson, type RepositoryName } from "../base/index.ts";
import type { ObjectFormat } from "../refs/index.ts";
import type { CallContext } from "../rpc/index.ts";

/** The server of a storage, as GitLab names it. */
export interface StorageServer {
  readonly address: string;
  /** "" if it needs none. */
  readonly token: string;
}

/** A connection to the Gitaly server or cluster of another storage. */
export interface OtherStorage extends AsyncDisposable {
  /** Undefined if there is no such repository. */
  describe(
    name: RepositoryName,
    signal: AbortSignal,
  ): Promise<{ readonly objectFormat: ObjectFormat; readonly head: ByteString } | undefined>;
  /** A git bundle of all refs. Fails with "refusing to create empty bundle" if there are none. */
  bundle(name: RepositoryName, signal: AbortSignal): AsyncIterable<Uint8Array>;
  /** A tar archive, or nothing. */
  customHooks(name: RepositoryName, signal: AbortSignal): AsyncIterable<Uint8Array>;
}

/** Finds a storage in the metadata `gitaly-servers`, which is JSON in base64. Undefined if it is not there. Errors: `invalid_argument`. */
export function serverOf(call: Pick<CallContext, "metadata">, storageName: string): StorageServer | undefined {
  const text = call.metadata("gitaly-servers");
  if (text === undefined) return undefined;
  const servers = parseJson(Buffer.from(text, "base64").toString());
  if (typeof servers !== "object" || servers === null) throw new CodedError("invalid_argument", "metadata gitaly-servers is malformed");
  const { address, token } = (servers as Record<string, Record<string, unknown> | null | undefined>)[storageName] ?? {};
  return typeof address === "string" ? { address, token: typeof token === "string" ? token : "" } : undefined;
}
