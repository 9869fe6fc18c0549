import type { RepositoryName } from "../base/index.ts";
import type { DirectAccess, ObjectStore, SignedRequest } from "../objectstore/index.ts";
import type { RecordChain } from "../storage/index.ts";
import type { Pointer } from "./messages.ts";

/** An LFS object whose content is in a store. */
export interface LfsObjectLocation {
  readonly key: string;
  readonly sizeBytes: number;
}

/** The LFS objects and locks of one repository. An object's id is the SHA-256 of its content. */
export interface LfsStore {
  /** 32 hex digits. A recreated repository gets another one. */
  readonly id: string;
  readonly store: ObjectStore;
  readonly locks: RecordChain;

  /** True only if the repository can read no object. Errors: `store_unavailable`. */
  isEmpty(signal: AbortSignal): Promise<boolean>;

  /** Finds an object that the repository may read. Errors: `store_unavailable`. */
  find(oid: string, signal: AbortSignal): Promise<LfsObjectLocation | undefined>;

  /** Adds a local file whose content was verified. Errors: `store_unavailable`, `limit_exceeded`. */
  put(oid: string, content: { readonly file: string; readonly sizeBytes: number }, signal: AbortSignal): Promise<void>;

  /** Undefined if clients cannot reach the store directly. */
  readonly direct: DirectLfsStore | undefined;
}

/** The part of an LFS store that clients access directly. Their uploads are staged until a node has verified them. */
export interface DirectLfsStore extends Pick<DirectAccess, "maxBytes" | "signDownload"> {
  /** Signs an upload. If the store itself verifies the content, the upload goes straight to the object's final key. */
  signUpload(file: Pointer, uploadId: string, expiresInMs: number, signal: AbortSignal): Promise<SignedRequest>;

  /** The key prefix of all uploads of an object. */
  uploadsPrefix(oid: string): string;

  /** Adds the content of a verified upload. Errors: `not_found` if it has vanished, `store_unavailable`. */
  acceptUpload(oid: string, upload: LfsObjectLocation, signal: AbortSignal): Promise<void>;
}

/**
 * Opens the LFS store of a repository; undefined if there is no such repository. Errors: `store_unavailable`; with `toWrite` also
 * `store_refuses_writes`. `decidesWrite` is for a store that is only read, but for a write to another one, so no read lease may locate it.
 */
export type OpenLfsStore = (
  name: RepositoryName,
  toWrite: boolean,
  signal: AbortSignal,
  options?: OpenLfsOptions,
) => Promise<LfsStore | undefined>;

export interface OpenLfsOptions {
  readonly decidesWrite?: boolean;
}
