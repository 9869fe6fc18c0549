/** The most bytes of one `StoreReader.read`. They must fit into a gRPC message. */
export const maxStoreReadBytes: number = 2 * 1024 ** 2;

/** A part of a stored object. */
export interface ObjectPart {
  /** Of the whole object. */
  readonly sizeBytes: number;
  /** Shorter than requested only at the object's end. */
  readonly data: Uint8Array;
}

/** As `ListRequest` of an object store. */
interface KeysRequest {
  readonly prefix: string;
  readonly continuation?: string | undefined;
  readonly maxKeys?: number;
  readonly delimiter?: "/";
}

/** As `ListPage` of an object store. */
interface KeysPage {
  readonly objects: readonly { readonly key: string; readonly sizeBytes: number; readonly lastModifiedMs: number }[];
  readonly prefixes: readonly string[];
  readonly next: string | undefined;
}

/**
 * Read-only access to an object store, in requests and responses small enough for one message each. So a command can read a backup for a
 * node, which needs neither its credentials nor its disk. Errors: `store_unavailable`.
 */
export interface StoreReader {
  /** Undefined if the object is absent. */
  read(key: string, offset: number, length: number, signal: AbortSignal): Promise<ObjectPart | undefined>;
  list(request: KeysRequest, signal: AbortSignal): Promise<KeysPage>;
}

/** A backup that a command reads for a node. */
export interface BackupReader extends StoreReader {
  /** Announces that this many more bytes will be read, for the command's progress. */
  expect(bytes: number): void;
}
