import { type Clock, CodedError, type Random } from "../base/index.ts";
import type { ObjectStore } from "../objectstore/index.ts";
import {
  type Generation,
  LfsObjects,
  lfsLocksPrefix,
  lfsObjectKey,
  lfsUploadsPrefix,
  newestForClient,
  RecordChain,
  type RepositoryStorage,
} from "../storage/index.ts";
import type { DirectLfsStore, OpenLfsStore } from "./lfs-store.ts";

export interface PoolLfsStoresOptions {
  /** Whether clients may reach the store through signed URLs, if it has them. */
  readonly direct: boolean;
}

export interface PoolLfsStoresDeps {
  readonly storage: RepositoryStorage;
  readonly store: ObjectStore;
  readonly clock: Clock;
  readonly random: Random;
}

/** The LFS stores of repositories in an object store. Each is in the pool that the repository shares with its forks. */
export function poolLfsStores(options: PoolLfsStoresOptions, deps: PoolLfsStoresDeps): OpenLfsStore {
  const lfsObjects = new LfsObjects(deps);
  return async ({ relativePath }, toWrite, signal, { decidesWrite = toWrite } = {}) => {
    if (toWrite) checkWritable(deps.storage);
    const incarnation = await (decidesWrite
      ? deps.storage.newest(relativePath, signal)
      : newestForClient(deps.storage, relativePath, signal));
    if (!incarnation) return undefined;
    const { store } = deps;
    return {
      id: incarnation.repoId,
      store,
      locks: new RecordChain(lfsLocksPrefix(incarnation), deps),
      direct: options.direct ? directLfsStore(incarnation, lfsObjects, store) : undefined,
      isEmpty: async (signal) => !(await lfsObjects.hasAny(incarnation, signal)),
      async find(oid, signal) {
        const found = await lfsObjects.find(incarnation, oid, signal);
        // A client does not upload an existing object, so this is the last chance to complete an upload that a crash interrupted.
        if (found && !found.accepted && toWrite) await lfsObjects.accept(incarnation, oid, signal);
        return found;
      },
      async put(oid, content, signal) {
        await store.put(lfsObjectKey(incarnation, oid), content, signal);
        await lfsObjects.accept(incarnation, oid, signal);
      },
    };
  };
}

function directLfsStore(incarnation: Generation, lfsObjects: LfsObjects, store: ObjectStore): DirectLfsStore | undefined {
  const { direct } = store;
  if (!direct) return undefined;
  return {
    maxBytes: direct.maxBytes,
    signDownload: (key, expiresInMs) => direct.signDownload(key, expiresInMs),
    async signUpload({ oid, size: sizeBytes }, uploadId, expiresInMs, signal) {
      if (await direct.checksContent(signal)) {
        return await direct.signUpload(lfsObjectKey(incarnation, oid), { sizeBytes, sha256: oid }, expiresInMs);
      }
      return await direct.signUpload(lfsUploadsPrefix(incarnation, oid) + uploadId, { sizeBytes }, expiresInMs);
    },
    uploadsPrefix: (oid) => lfsUploadsPrefix(incarnation, oid),
    async acceptUpload(oid, upload, signal) {
      const copied = await direct.copy(upload.key, lfsObjectKey(incarnation, oid), upload.sizeBytes, signal);
      if (!copied) throw new CodedError("not_found", "the upload is no longer in the object store; push again", { oid });
      await lfsObjects.accept(incarnation, oid, signal);
    },
  };
}

function checkWritable({ health: { state, message } }: RepositoryStorage): void {
  if (state === "proven") return;
  if (state === "unproven") {
    throw new CodedError("store_unavailable", "the object store has not passed the self-test yet", {}, { retryAfterMs: 1000 });
  }
  throw new CodedError("store_refuses_writes", "the object store does not accept writes", { storeAnswer: message });
}
