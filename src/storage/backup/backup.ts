import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { type BackupReader, CodedError } from "../../base/index.ts";
import { listAll, type ObjectStore, type StoreDeps } from "../../objectstore/index.ts";
import { ifDamaged } from "../records/damage-error.ts";
import { type Artifact, digestOfBytes, type Generation } from "../records/generation.ts";
import { maxSlotBytes } from "../records/generation-codec.ts";
import { GenerationReader } from "../records/generation-reader.ts";
import { artifactKey, encodeRepositoryPath, parseArtifactName, purgeTimesPrefix, slotKey } from "../records/keys.ts";

/** Larger objects go through a file. */
export const maxBufferedBytes: number = 1024 ** 2;

const withoutCache = { knownGenerations: 1, knownGenerationsBytes: 1 };

/** An object whose key promises its content. */
interface VerifiableObject {
  readonly key: string;
  readonly sha256: string;
}

/** A record, and the bytes from which it was decoded. */
export interface BackupRecord {
  readonly key: string;
  readonly bytes: Uint8Array;
  readonly generation: Generation;
}

export interface BackupDeps extends StoreDeps {
  /** The backup. `store` is the cluster's. */
  readonly source: ObjectStore;
  readonly expect: BackupReader["expect"];
  /** Creates a directory with this much free space. */
  readonly scratch: (neededBytes: number) => Promise<{ readonly dir: string } & AsyncDisposable>;
}

/** Another store, from which a node takes records and verified files. Nothing is written to it. Errors: `store_unavailable`. */
export class Backup {
  readonly store: ObjectStore;
  /** The store that is restored or repaired. */
  readonly cluster: StoreDeps;
  /** Whether passes from the cluster's store are all that has written to it. Then each of its records is one that the cluster wrote. */
  readonly isOfThisStore: boolean;
  readonly expect: BackupReader["expect"];
  readonly #copiedAtMs: number;
  readonly #deps: BackupDeps;
  readonly #reader: GenerationReader;

  /** `copiedAtMs` is when its last clean pass from the cluster's store began, by that store's clock; undefined for any other store. */
  constructor(copiedAtMs: number | undefined, deps: BackupDeps) {
    this.store = deps.source;
    this.cluster = deps;
    this.isOfThisStore = copiedAtMs !== undefined;
    this.expect = deps.expect;
    this.#copiedAtMs = copiedAtMs ?? 0;
    this.#deps = deps;
    this.#reader = new GenerationReader(withoutCache, { ...deps, store: deps.source });
  }

  /** 0 if the path has no record. */
  async newestNumber(path: string, signal: AbortSignal): Promise<number> {
    return (await this.#reader.newestNumber(encodeRepositoryPath(path), signal)) ?? 0;
  }

  /** Undefined if the record is absent or damaged. */
  async record(path: string, n: number, signal: AbortSignal): Promise<BackupRecord | undefined> {
    const key = slotKey(encodeRepositoryPath(path), n);
    const bytes = await this.store.get(key, maxSlotBytes, signal);
    try {
      return bytes && { key, bytes, generation: this.#reader.decode(key, bytes, { n, path }) };
    } catch (error) {
      return ifDamaged(undefined)(error);
    }
  }

  /** Writes an artifact to a file. False if the backup has no intact copy. */
  async download({ poolId }: Generation, { name }: Artifact, file: string, signal: AbortSignal): Promise<boolean> {
    await using stream = await this.store.open(artifactKey(poolId, name), signal);
    return stream !== undefined && (await writeAndHash(stream.body, file, signal)) === parseArtifactName(name)?.sha256;
  }

  /** Copies an artifact to the same key of the cluster's store. Returns as `copy`. */
  copyArtifact({ poolId }: Generation, { name, sizeBytes }: Artifact, signal: AbortSignal): Promise<boolean> {
    const key = artifactKey(poolId, name);
    this.expect(sizeBytes);
    return this.copy({ key, sha256: parseArtifactName(name)?.sha256 ?? "" }, key, signal);
  }

  /** Copies an object to a key of the cluster's store. False if the backup has no intact copy; nothing is written then. */
  async copy({ key, sha256 }: VerifiableObject, toKey: string, signal: AbortSignal): Promise<boolean> {
    const { store, scratch } = this.#deps;
    await using stream = await this.store.open(key, signal);
    if (!stream) return false;
    const { sizeBytes, body } = stream;
    if (sizeBytes <= maxBufferedBytes) {
      const bytes = await buffer(body);
      if (digestOfBytes(bytes) !== sha256) return false;
      await store.put(toKey, bytes, signal);
      return true;
    }
    await using temporary = await scratch(sizeBytes);
    const file = join(temporary.dir, "object");
    if ((await writeAndHash(body, file, signal)) !== sha256) return false;
    await store.put(toKey, { file, sizeBytes }, signal);
    return true;
  }

  /**
   * A new record in a slot whose own the store has lost would prevent its repair, and every later pass to the backup. Errors:
   * `failed_precondition`.
   */
  async checkNotAhead(path: string, signal: AbortSignal): Promise<void> {
    const n = this.isOfThisStore ? await this.newestNumber(path, signal) : 0;
    const stored = new GenerationReader(withoutCache, this.cluster);
    if (n === 0 || n <= ((await stored.newestNumber(encodeRepositoryPath(path), signal)) ?? 0)) return;
    const message = `the store has lost generation ${n}, which the backup has; first run gitaly repo fsck --repair --from with this backup`;
    throw new CodedError("failed_precondition", message, { relativePath: path });
  }

  /** Whether the backup may have what a purge has erased from one of these pools. The store records when it was purged, not of what. */
  async predatesPurge(poolIds: Iterable<string>, signal: AbortSignal): Promise<boolean> {
    for (const prefix of [...new Set(poolIds)].map(purgeTimesPrefix)) {
      const purges = await listAll(this.#deps.store, prefix, signal);
      if (purges.length === 0) continue;
      const copied = new Set((await listAll(this.store, prefix, signal)).map(({ key }) => key));
      if (purges.some(({ key, lastModifiedMs }) => !copied.has(key) || lastModifiedMs > this.#copiedAtMs)) return true;
    }
    return false;
  }
}

/** Returns the SHA-256 in hex. */
async function writeAndHash(body: AsyncIterable<Uint8Array>, file: string, signal: AbortSignal): Promise<string> {
  const hash = createHash("sha256");
  async function* hashed(): AsyncGenerator<Uint8Array> {
    for await (const chunk of body) {
      hash.update(chunk);
      yield chunk;
    }
  }
  await writeFile(file, hashed(), { mode: 0o600, signal });
  return hash.digest("hex");
}
