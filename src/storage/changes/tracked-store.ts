import { type DirectAccess, type ObjectStore, storeView } from "../../objectstore/index.ts";
import { parseMarkerName } from "../records/keys.ts";
import type { ChangeTracker } from "./change-tracker.ts";

const poolKeyPattern = /^pools\/([0-9a-f]{32})\/(?:[mf]\/(.+))?/;

/** A view of `store` that reports each upload into a pool to `changes`, including those that it signs for clients. It does not own `store`. */
export function trackedStore(store: ObjectStore, changes: ChangeTracker): ObjectStore {
  const track: Track = async (key, write) => {
    const [, poolId, marker = ""] = poolKeyPattern.exec(key) ?? [];
    if (poolId === undefined) return await write();
    // The record that follows a marker then needs no second mark.
    const scope = { poolId, encodedPath: parseMarkerName(marker)?.encodedPath };
    changes.note(scope);
    try {
      return await write();
    } finally {
      changes.note(scope);
    }
  };
  return storeView(store, {
    direct: store.direct && trackedAccess(store.direct, track),
    put: (key, body, signal) => track(key, () => store.put(key, body, signal)),
    createIfAbsent: (key, body, signal) => track(key, () => store.createIfAbsent(key, body, signal)),
  });
}

type Track = <T>(key: string, write: () => Promise<T>) => Promise<T>;

function trackedAccess(direct: DirectAccess, track: Track): DirectAccess {
  return {
    maxBytes: direct.maxBytes,
    signDownload: (key, expiresInMs) => direct.signDownload(key, expiresInMs),
    checksContent: (signal) => direct.checksContent(signal),
    signUpload: (key, content, expiresInMs) => track(key, () => direct.signUpload(key, content, expiresInMs)),
    copy: (from, to, sizeBytes, signal) => track(to, () => direct.copy(from, to, sizeBytes, signal)),
  };
}
