import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { CodedError } from "../../../src/base/index.ts";
import type { ObjectFormat, RefEntry } from "../../../src/refs/index.ts";
import type { Artifact, Generation, HeldRefTable, Pack, RepositoryStorage } from "../../../src/storage/index.ts";
import { refTableOf } from "../refs/ref-tables.ts";

/** The bytes of a pack and of the files that belong to it. */
export interface PackFiles {
  readonly pack: Uint8Array;
  readonly index: Uint8Array;
  readonly reverseIndex?: Uint8Array;
  readonly bitmap?: Uint8Array;
}

/**
 * The read side of a repository storage, in memory. Tests of the cache can observe its downloads and make them fail.
 */
export class FakeRepositoryStorage implements Pick<RepositoryStorage, "newest" | "refTable" | "fetchArtifact"> {
  readonly artifacts = new Map<string, Uint8Array>();
  /** The names of the requested artifacts, in order. */
  readonly fetches: string[] = [];
  /** Called before each download is written. */
  beforeFetch: (artifact: Artifact, file: string, signal: AbortSignal) => Promise<void> = async () => {};
  readonly #newest = new Map<string, Generation>();
  readonly #refs = new Map<string, readonly RefEntry[]>();
  #txid = 0;

  /** Commits the next generation of a repository. */
  commit(
    path: string,
    content: { repoId?: string; packs?: readonly PackFiles[]; keep?: readonly Pack[]; refs?: readonly RefEntry[]; format?: ObjectFormat },
  ): Generation {
    const before = this.#newest.get(path);
    const repoId = content.repoId ?? before?.repoId ?? fakeId(path);
    const txid = fakeId(String(++this.#txid));
    const put = (bytes: Uint8Array, extension: string): Artifact => {
      const name = `${repoId}.0.${txid}.${createHash("sha256").update(bytes).digest("hex")}.${extension}`;
      this.artifacts.set(name, bytes);
      return { name, sizeBytes: bytes.length };
    };
    const added = (content.packs ?? []).map(
      (files): Pack => ({
        pack: put(files.pack, "pack"),
        index: put(files.index, "idx"),
        ...(files.reverseIndex ? { reverseIndex: put(files.reverseIndex, "rev") } : {}),
        ...(files.bitmap ? { bitmap: put(files.bitmap, "bitmap") } : {}),
        objectCount: 1,
      }),
    );
    const refs = content.refs ?? (before ? this.#refs.get(before.digest) : undefined) ?? [];
    const generation: Generation = {
      format: 1,
      n: (before?.n ?? 0) + 1,
      parentDigest: before?.digest ?? "",
      txid,
      writer: "test",
      writtenAtMs: 0,
      state: "live",
      repoId,
      poolId: "pool",
      path,
      objectFormat: content.format ?? "sha1",
      createdAtMs: 0,
      head: "refs/heads/main",
      headChosen: false,
      symbolicRefs: new Map(),
      protectedBranches: [],
      refTables: [],
      inlineRefTable: Buffer.from(JSON.stringify(refs)),
      packs: [...(content.keep ?? before?.packs ?? []), ...added],
      settings: { replicas: 0, placement: "" },
      pruneEpoch: 0,
      gcEpoch: 0,
      bumpGen: 0,
      trash: {},
      change: undefined,
      lastDrop: undefined,
      expiresAtMs: 0,
      commitGraph: undefined,
      ancestors: [],
      holders: [],
      digest: createHash("sha256").update(`${repoId} ${txid}`).digest("hex"),
    };
    this.#newest.set(path, generation);
    this.#refs.set(generation.digest, refs);
    return generation;
  }

  async newest(path: string): Promise<Generation | undefined> {
    return this.#newest.get(path);
  }

  async refTable(generation: Generation): Promise<HeldRefTable> {
    return { refs: refTableOf(this.#refs.get(generation.digest) ?? [], generation.objectFormat), [Symbol.dispose]: () => {} };
  }

  async fetchArtifact(_generation: Generation, artifact: Artifact, file: string, signal: AbortSignal): Promise<void> {
    this.fetches.push(artifact.name);
    await this.beforeFetch(artifact, file, signal);
    signal.throwIfAborted();
    const bytes = this.artifacts.get(artifact.name);
    if (!bytes) throw new CodedError("artifact_missing", "artifact is gone", { artifact: artifact.name });
    await writeFile(file, bytes);
  }
}

/** 32 hexadecimal digits, like the ids in artifact names. */
export function fakeId(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 32);
}
