import type { Artifact, Generation } from "../records/generation.ts";

/** A cached ref table that is open for reading. It stays readable until it is disposed, even if it is removed from the disk. */
export interface RefTableFile extends Disposable {
  /** Blocks until the bytes are read. Returns fewer only at the end of the file. */
  read(position: number, length: number): Buffer;
  /** Marks the file as just used, and keeps it from being evicted until the result is disposed. */
  pin(): Disposable;
  /** Removes the file from the cache. */
  discard(): void;
}

/** The disk cache for ref tables. It hands out only files whose digest it has verified. */
export interface RefTableFiles {
  /** The content of a small table; undefined if it is not cached. */
  read(artifact: Artifact, signal: AbortSignal): Promise<Uint8Array | undefined>;
  /**
   * Opens a table, which is downloaded first if it is not cached. Calls `onRemoved` when the file leaves the cache. Errors: those of
   * `fetchArtifact`, `limit_exceeded` if the disk is full, those of the platform.
   */
  open(generation: Generation, artifact: Artifact, onRemoved: () => void, signal: AbortSignal): Promise<RefTableFile>;
  /** Caches a table, given as bytes or as the path of a scratch file, that is known to match the artifact. Never rejects. */
  add(artifact: Artifact, content: Uint8Array | string): Promise<void>;
  /** A path for a temporary file, which disposing removes. Errors: `limit_exceeded` if the disk has no room for `sizeBytes`. */
  scratch(sizeBytes: number, signal: AbortSignal): Promise<{ readonly path: string } & Disposable>;
}
