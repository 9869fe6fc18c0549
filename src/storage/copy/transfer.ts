import { createHash } from "node:crypto";
import { createWriteStream } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { pipeline } from "node:stream/promises";
import { LRUCache } from "lru-cache";
import { Backoff, CodedError, errnoOf, randomHex, Semaphore, SingleFlight } from "../../base/index.ts";
import { digestOfObject, type ListedObject, type ObjectStream, type PutBody } from "../../objectstore/index.ts";
import { retries } from "../artifacts/download-range.ts";
import { parseArtifactName } from "../records/keys.ts";
import { forEachParallel, type Listings } from "./listing.ts";
import type { Pass } from "./pass.ts";

/** Larger objects go through a temporary file. */
const maxBufferedBytes = 1024 ** 2;
const maxBuffers = 48;
const maxTempFiles = 4;

type SourceObject = Pick<ListedObject, "key" | "sizeBytes">;

interface Received {
  readonly body: PutBody;
  readonly sizeBytes: number;
  readonly sha256: string;
}

/** `absent` and `damaged` describe the source's object, which was not copied. */
export type TransferOutcome = "present" | "absent" | "damaged";

/** Copies and deletes single objects. */
export class Transfer {
  readonly #pass: Pass;
  readonly #buffers = new Semaphore(maxBuffers);
  readonly #tempFiles = new Semaphore(maxTempFiles);
  /** Forks that are copied at the same time need the same packs. */
  readonly #flights = new SingleFlight<TransferOutcome>();
  readonly #copied = new LRUCache<string, true>({ max: 10_000 });

  constructor(pass: Pass) {
    this.#pass = pass;
  }

  /** The source's objects that the target lacks, or that may have been overwritten since they were copied. */
  outdated({ source, target }: Listings): ListedObject[] {
    return [...source.values()].filter(({ key, sizeBytes, lastModifiedMs }) => {
      if (target.get(key)?.sizeBytes !== sizeBytes) return true;
      return sizeBytes > 0 && digestInKey(key) === undefined && lastModifiedMs >= this.#pass.options.currentAtMs;
    });
  }

  /** Copies objects in any order; by default all outdated ones. */
  async copyAll(listings: Listings, signal: AbortSignal, objects: readonly ListedObject[] = this.outdated(listings)): Promise<void> {
    await forEachParallel(objects, (object, limited) => this.copy(object, listings.target.get(object.key), limited), signal);
  }

  /** Copies an object unless `existing` has the same content. Verifies the digest in its key. */
  async copy(object: SourceObject, existing: ListedObject | undefined, signal: AbortSignal): Promise<TransferOutcome> {
    // Another read of an object that can be overwritten may have begun too early.
    if (digestInKey(object.key) === undefined) return await this.#copy(object, existing, signal);
    if (this.#copied.has(object.key)) return "present";
    const outcome = await this.#flights.run(object.key, signal, (shared) => this.#copy(object, existing, shared));
    if (outcome === "present") this.#copied.set(object.key, true);
    return outcome;
  }

  async put(key: string, body: PutBody, signal: AbortSignal): Promise<void> {
    await this.#pass.checkOwnership(signal);
    await this.#pass.deps.target.put(key, body, signal);
    this.#pass.count({ copied: 1, copiedBytes: body instanceof Uint8Array ? body.length : body.sizeBytes });
  }

  async deleteAll(keys: readonly string[], signal: AbortSignal): Promise<void> {
    const remove = async (key: string, limited: AbortSignal) => {
      await this.#pass.checkOwnership(limited);
      await this.#pass.deps.target.delete(key, limited);
      this.#pass.count({ deleted: 1 });
    };
    await forEachParallel(keys, remove, signal);
  }

  async #copy({ key, sizeBytes }: SourceObject, existing: ListedObject | undefined, signal: AbortSignal): Promise<TransferOutcome> {
    const { target, random } = this.#pass.deps;
    using _permit = await (sizeBytes > maxBufferedBytes ? this.#tempFiles : this.#buffers).acquire(signal);
    const file = join(this.#pass.options.tempDir, randomHex(random, 8));
    try {
      const received = await this.#receiveVerified(key, file, signal);
      if (typeof received === "string") return received;
      const isSame = existing?.sizeBytes === received.sizeBytes && (await digestOfObject(target, key, signal)) === received.sha256;
      if (!isSame) await this.put(key, received.body, signal);
      return "present";
    } finally {
      await rm(file, { force: true });
    }
  }

  /** Retries a broken transfer, and a wrong digest once: the damage may have happened in transit. */
  async #receiveVerified(key: string, file: string, signal: AbortSignal): Promise<Received | "absent" | "damaged"> {
    const backoff = new Backoff(retries, this.#pass.deps);
    let mismatches = 0;
    for (let attempt = 1; ; attempt++) {
      {
        await using stream = await this.#pass.deps.source.open(key, signal);
        if (!stream) return "absent";
        const received = await receive(key, stream, file).catch((error: unknown) => {
          signal.throwIfAborted();
          if (!CodedError.is(error, "store_unavailable") || attempt >= retries.maxAttempts) throw error;
        });
        if (received && (digestInKey(key) ?? received.sha256) === received.sha256) return received;
        if (received && ++mismatches === 2) break;
      }
      await backoff.wait(signal);
    }
    this.#pass.reportDamage(key, "its content does not match the digest in its key; not copied");
    return "damaged";
  }
}

/** The keys that only the target has. */
export function surplus({ source, target }: Listings): string[] {
  return [...target.keys()].filter((key) => !source.has(key));
}

/** The SHA-256 that the key of an artifact or an LFS object promises. */
function digestInKey(key: string): string | undefined {
  const [, artifact, lfsObject] = /^pools\/\w+\/(?:p\/([^/]+)|l\/\w+\/files\/\w\w\/([0-9a-f]{64}))$/.exec(key) ?? [];
  return artifact === undefined ? lfsObject : parseArtifactName(artifact)?.sha256;
}

async function receive(key: string, { sizeBytes, body }: ObjectStream, file: string): Promise<Received> {
  const hash = createHash("sha256");
  const hashed = async function* () {
    let receivedBytes = 0;
    for await (const chunk of body) {
      hash.update(chunk);
      receivedBytes += chunk.length;
      if (receivedBytes > sizeBytes) break;
      yield chunk;
    }
    if (receivedBytes === sizeBytes) return;
    throw new CodedError("store_unavailable", "the object store's response has the wrong length", { key, transient: true });
  };
  if (sizeBytes > maxBufferedBytes) {
    await pipeline(hashed, createWriteStream(file, { mode: 0o600 })).catch((error: unknown) => {
      if (errnoOf(error) !== "ENOSPC") throw error;
      throw new CodedError("limit_exceeded", "the temporary directory is full; set TMPDIR to a larger one", { file, sizeBytes });
    });
    return { body: { file, sizeBytes }, sizeBytes, sha256: hash.digest("hex") };
  }
  const chunks: Uint8Array[] = [];
  for await (const chunk of hashed()) chunks.push(chunk);
  return { body: Buffer.concat(chunks), sizeBytes, sha256: hash.digest("hex") };
}
