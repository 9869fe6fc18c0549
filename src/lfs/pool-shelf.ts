import { type Clock, CodedError, type Random } from "../base/index.ts";
import {
  type Generation,
  LargeFiles,
  largeFileKey,
  largeFileLocksPrefix,
  largeFileUploadsPrefix,
  type ObjectStore,
  RecordChain,
  type RepositoryStorage,
} from "../storage/index.ts";
import type { DirectShelf, OpenShelf, Shelf } from "./shelf.ts";

export interface PoolShelvesOptions {
  /** Whether clients may reach the store through signed URLs, if it has them. */
  readonly direct: boolean;
}

export interface PoolShelvesDeps {
  readonly storage: RepositoryStorage;
  readonly store: ObjectStore;
  readonly clock: Clock;
  readonly random: Random;
}

/** The shelves of repositories in an object store. Each lies in the pool that the repository shares with its forks. */
export function poolShelves(options: PoolShelvesOptions, deps: PoolShelvesDeps): OpenShelf {
  const files = new LargeFiles(deps);
  return async ({ relativePath }, toWrite, signal) => {
    if (toWrite) checkWritable(deps.storage);
    const life = await deps.storage.newest(relativePath, signal);
    if (!life) return undefined;
    const { store } = deps;
    const shelf: Shelf = {
      id: life.repoId,
      store,
      locks: new RecordChain(largeFileLocksPrefix(life), deps),
      direct: options.direct ? directShelf(life, files, store) : undefined,
      async find(oid, signal) {
        const found = await files.find(life, oid, signal);
        // A client does not upload what is there, so this is the last chance to complete an upload that a crash interrupted.
        if (found && !found.accepted && toWrite) await files.accept(life, oid, signal);
        return found;
      },
      async keep(oid, content, signal) {
        await store.put(largeFileKey(life, oid), content, signal);
        await files.accept(life, oid, signal);
      },
    };
    return shelf;
  };
}

function directShelf(life: Generation, files: LargeFiles, store: ObjectStore): DirectShelf | undefined {
  const { direct } = store;
  if (!direct) return undefined;
  return {
    maxBytes: direct.maxBytes,
    signDownload: (key, expiresInMs) => direct.signDownload(key, expiresInMs),
    async signUpload({ oid, size: sizeBytes }, uploadId, expiresInMs, signal) {
      if (await direct.checksContent(signal)) {
        return await direct.signUpload(largeFileKey(life, oid), { sizeBytes, sha256: oid }, expiresInMs);
      }
      return await direct.signUpload(largeFileUploadsPrefix(life, oid) + uploadId, { sizeBytes }, expiresInMs);
    },
    uploadsPrefix: (oid) => largeFileUploadsPrefix(life, oid),
    async keepUpload(oid, upload, signal) {
      const copied = await direct.copy(upload.key, largeFileKey(life, oid), upload.sizeBytes, signal);
      if (!copied) throw new CodedError("not_found", "the upload is no longer in the object store; push again", { oid });
      await files.accept(life, oid, signal);
    },
  };
}

function checkWritable({ health: { state, message } }: RepositoryStorage): void {
  if (state === "proven") return;
  if (state === "unproven") {
    throw new CodedError("store_unavailable", "the object store has not passed the write probe yet", {}, { retryAfterMs: 1000 });
  }
  throw new CodedError("store_refuses_writes", "the object store does not accept writes", { storeAnswer: message });
}
