import type { ListPage, ListRequest, ObjectStore, PutBody } from "./object-store.ts";

/** A part of a local file. Parts are numbered from 1. */
export interface FilePart {
  readonly number: number;
  readonly file: string;
  readonly from: number;
  readonly sizeBytes: number;
}

/** A multipart upload that the store has started. */
export interface MultipartUpload {
  readonly key: string;
  readonly id: string;
  /** Stored in the completed object's metadata, to distinguish it from others with the same key. */
  readonly mark: string;
}

/** Multipart uploads. Each method makes one attempt, may be retried, and has the errors of `ObjectStore`. */
export interface MultipartUploads {
  begin(key: string, signal: AbortSignal): Promise<MultipartUpload>;

  /** Returns the ETag that `complete` needs. Calls `onProgress` whenever the store consumes more of the part. */
  send(upload: MultipartUpload, part: FilePart, signal: AbortSignal, onProgress: () => void): Promise<string>;

  /**
   * Assembles the parts into one object. Also succeeds if an earlier attempt did so and its response was lost. Its error has
   * `fields.partsLost` if another write of the key has discarded the parts.
   */
  complete(upload: MultipartUpload, tags: readonly string[], signal: AbortSignal): Promise<void>;

  /** Aborts an unfinished upload and removes its parts. Succeeds if there are none. */
  abort(upload: MultipartUpload, signal: AbortSignal): Promise<void>;
}

/** Reports that the store consumes more of a file. A driver that resumes uploads also reports how many bytes a retry can skip. */
export type OnProgress = (persistedBytes?: number) => void;

/** A store that makes one attempt for each call. `ManagedStore` adds deadlines and retries. */
export interface StoreDriver extends ObjectStore {
  /** Calls `onProgress`, if it can, whenever the store consumes more of a file. */
  put(key: string, body: PutBody, signal: AbortSignal, onProgress?: OnProgress): Promise<void>;

  /** Sends one request. Its page may be short or empty although more follow. */
  list(request: ListRequest, signal: AbortSignal): Promise<ListPage>;

  /** Undefined if the store accepts files of any size in one request. */
  readonly parts?: MultipartUploads;
}
