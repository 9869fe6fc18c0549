import type { ObjectStore } from "./object-store.ts";

/** A store that passes every call to `store`, except those that `replaced` has. It does not own `store`. */
export function storeView(store: ObjectStore, replaced: Partial<ObjectStore>): ObjectStore {
  return {
    description: store.description,
    get latencyMs() {
      return store.latencyMs;
    },
    get lastError() {
      return store.lastError ?? "";
    },
    direct: store.direct,
    ...(store.probe && { probe: store.probe.bind(store) }),
    ...(store.removeStaleUploads && { removeStaleUploads: store.removeStaleUploads.bind(store) }),
    ...(store.probeRecovery && { probeRecovery: store.probeRecovery.bind(store) }),
    get: (key, maxBytes, signal) => store.get(key, maxBytes, signal),
    open: (key, signal, range) => store.open(key, signal, range),
    list: (request, signal) => store.list(request, signal),
    delete: (key, signal) => store.delete(key, signal),
    put: (key, body, signal) => store.put(key, body, signal),
    createIfAbsent: (key, body, signal) => store.createIfAbsent(key, body, signal),
    [Symbol.asyncDispose]: async () => {},
    ...replaced,
  };
}
