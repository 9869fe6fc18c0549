// Both directions between an `ObjectStore` and a `StoreReader`.
import { Backoff, CodedError, maxStoreReadBytes, type ObjectPart, readWholeBody, type StoreReader } from "../../base/index.ts";
import type { ByteRange, ObjectStore, ObjectStream, StoreDeps } from "../../objectstore/index.ts";
import { retries } from "../artifacts/download-range.ts";

/** How many parts of one object are requested before the first has arrived. */
const readAhead = 4;

/** Reads a store in parts, and retries a broken transfer. */
export function readerOf(deps: StoreDeps): StoreReader {
  const { store } = deps;
  return {
    list: (request, signal) => store.list(request, signal),
    async read(key, offset, length, signal) {
      const backoff = new Backoff(retries, deps);
      for (let attempt = 1; ; attempt++) {
        try {
          return await readPart(store, key, { from: offset, to: offset + Math.min(length, maxStoreReadBytes) }, signal);
        } catch (error) {
          const isTransient = CodedError.is(error, "store_unavailable") && error.fields["transient"] === true;
          if (!isTransient || attempt === retries.maxAttempts) throw error;
        }
        await backoff.wait(signal);
      }
    },
  };
}

async function readPart(store: ObjectStore, key: string, range: Required<ByteRange>, signal: AbortSignal): Promise<ObjectPart | undefined> {
  await using stream = await store.open(key, signal, range).catch((error: unknown) => {
    // An empty object has no range.
    if (range.from > 0 || !CodedError.is(error, "invalid_argument")) throw error;
    return store.open(key, signal);
  });
  if (!stream) return undefined;
  const length = Math.min(range.to, stream.sizeBytes) - range.from;
  const wrongLength = () =>
    new CodedError("store_unavailable", "the object store's response has the wrong length", { key, transient: true });
  const data = await readWholeBody(stream.body, length, wrongLength);
  if (data.length < length) throw wrongLength();
  return { sizeBytes: stream.sizeBytes, data };
}

/** A store that refuses every write. */
export function readOnlyStore(reader: StoreReader): ObjectStore {
  const refuse = () => Promise.reject(new CodedError("store_refuses_writes", "a backup is only read"));
  return {
    description: "the backup",
    list: (request, signal) => reader.list(request, signal),
    open: (key, signal, range = { from: 0 }) => openInParts(reader, key, range, signal),
    async get(key, maxBytes, signal) {
      await using stream = await openInParts(reader, key, { from: 0 }, signal);
      const tooLarge = () => new CodedError("limit_exceeded", "an object of the backup is larger than allowed", { key, maxBytes });
      return stream && (await readWholeBody(stream.body, maxBytes, tooLarge));
    },
    put: refuse,
    createIfAbsent: refuse,
    delete: refuse,
    [Symbol.asyncDispose]: async () => {},
  };
}

async function openInParts(reader: StoreReader, key: string, range: ByteRange, signal: AbortSignal): Promise<ObjectStream | undefined> {
  const { from, to = Number.POSITIVE_INFINITY } = range;
  const read = (offset: number) => reader.read(key, offset, Math.min(maxStoreReadBytes, to - offset), signal);
  const first = await read(from);
  if (!first) return undefined;
  const { sizeBytes, data } = first;
  async function* body(): AsyncGenerator<Uint8Array> {
    const requested: Promise<ObjectPart | undefined>[] = [];
    let next = from + maxStoreReadBytes;
    const requestMore = () => {
      for (; requested.length < readAhead && next < Math.min(to, sizeBytes); next += maxStoreReadBytes) {
        const part = read(next);
        // The consumer may stop before it reaches this part.
        part.catch(() => {});
        requested.push(part);
      }
    };
    requestMore();
    yield data;
    while (requested.length > 0) {
      const part = await requested.shift();
      if (part?.sizeBytes !== sizeBytes)
        throw new CodedError("store_unavailable", "the backup changed while it was read; try again", { key });
      requestMore();
      yield part.data;
    }
  }
  return { sizeBytes, body: body(), [Symbol.asyncDispose]: async () => {} };
}
