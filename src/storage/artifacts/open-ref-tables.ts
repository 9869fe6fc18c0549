import { allOrAbort, CodedError, SingleFlight } from "../../base/index.ts";
import type { StoreDeps } from "../../objectstore/index.ts";
import { BlockRefTable, type ObjectFormat, parseRefTable, type SortedRefs } from "../../refs/index.ts";
import type { Artifact, Generation } from "../records/generation.ts";
import { parseArtifactName } from "../records/keys.ts";
import { readArtifact } from "./artifacts.ts";
import type { RefTableFile, RefTableFiles } from "./ref-table-files.ts";

/** A table up to this size is parsed whole and kept in memory. A larger one is searched in place. */
export const maxWholeTableBytes: number = 256 * 1024;

export interface OpenRefTablesDeps extends StoreDeps {
  /** Undefined without a disk cache. */
  readonly files: () => RefTableFiles | undefined;
}

/** The stored tables of a generation, oldest first. They can be read until this is disposed. */
export interface HeldTables extends Disposable {
  readonly tables: readonly SortedRefs[];
}

/** A table is either in memory or in an open file. */
interface OpenTable {
  readonly table: SortedRefs;
  readonly bytes?: Uint8Array;
  readonly file?: RefTableFile;
}

interface Slot {
  readonly name: string;
  readonly loading: SingleFlight<OpenTable>;
  users: number;
  open: OpenTable | undefined;
}

/** The stored ref tables that a node has open, by artifact name. Unused ones are closed, least recently used first, above a memory limit. */
export class OpenRefTables implements Disposable {
  readonly #deps: OpenRefTablesDeps;
  readonly #slots = new Map<string, Slot>();
  /** The slots without users, least recently used first. */
  readonly #idle = new Set<Slot>();
  #maxIdleBytes: number;
  #idleBytes = 0;

  constructor(options: { readonly maxIdleBytes: number }, deps: OpenRefTablesDeps) {
    this.#maxIdleBytes = options.maxIdleBytes;
    this.#deps = deps;
  }

  /** Opens the missing tables in parallel. Errors: `artifact_missing`, `corrupt`, `store_unavailable`. */
  async hold(generation: Generation, signal: AbortSignal): Promise<HeldTables> {
    const slots = generation.refTables.map(({ name }) => this.#use(name));
    const pins: (Disposable | undefined)[] = [];
    const release = () => {
      for (const pin of pins.splice(0)) pin?.[Symbol.dispose]();
      for (const slot of slots.splice(0)) this.#release(slot);
    };
    try {
      const loads = generation.refTables.flatMap((artifact, at) => {
        const slot = slots[at] as Slot;
        return slot.open ? [] : [(limited: AbortSignal) => this.#load(slot, generation, artifact, limited)];
      });
      if (loads.length > 0) await allOrAbort(loads, signal);
    } catch (error) {
      release();
      throw error;
    }
    const opened = slots.map(({ open }) => open as OpenTable);
    pins.push(...opened.map(({ file }) => file?.pin()));
    return { tables: opened.map(({ table }) => table), [Symbol.dispose]: release };
  }

  /** Keeps a table that this node has written in memory. */
  add(artifact: Artifact, bytes: Uint8Array, format: ObjectFormat): void {
    const slot = this.#use(artifact.name);
    slot.open ??= this.#inMemory(slot, bytes, format);
    this.#release(slot);
  }

  /** The content of a table, if it is in memory. */
  bytesOf({ name }: Artifact): Uint8Array | undefined {
    return this.#slots.get(name)?.open?.bytes;
  }

  /** Closes the unused tables now, and the others when they are released. */
  [Symbol.dispose](): void {
    this.#maxIdleBytes = 0;
    this.#trim();
  }

  #use(name: string): Slot {
    const slot = this.#slots.get(name) ?? { name, loading: new SingleFlight(), users: 0, open: undefined };
    this.#slots.set(name, slot);
    if (this.#idle.delete(slot)) this.#idleBytes -= memoryOf(slot);
    slot.users++;
    return slot;
  }

  #release(slot: Slot): void {
    if (--slot.users > 0) return;
    if (!slot.open || this.#slots.get(slot.name) !== slot) this.#forget(slot);
    else {
      this.#idle.add(slot);
      this.#idleBytes += memoryOf(slot);
      this.#trim();
    }
  }

  #trim(): void {
    for (const slot of this.#idle) {
      if (this.#idleBytes <= this.#maxIdleBytes) return;
      this.#forget(slot);
    }
  }

  /** The next user opens the table again. Its file is closed when it has no more users. */
  #forget(slot: Slot): void {
    if (this.#slots.get(slot.name) === slot) this.#slots.delete(slot.name);
    if (this.#idle.delete(slot)) this.#idleBytes -= memoryOf(slot);
    if (slot.users === 0) slot.open?.file?.[Symbol.dispose]();
  }

  #load(slot: Slot, generation: Generation, artifact: Artifact, signal: AbortSignal): Promise<OpenTable> {
    return slot.loading.run("", signal, async (shared) => {
      // The work counts as a user: it may complete after its callers have left, and after a later caller has started it again.
      slot.users++;
      try {
        const open = await this.#open(slot, generation, artifact, shared);
        if (slot.open) open.file?.[Symbol.dispose]();
        slot.open ??= open;
        return slot.open;
      } finally {
        this.#release(slot);
      }
    });
  }

  async #open(slot: Slot, generation: Generation, artifact: Artifact, signal: AbortSignal): Promise<OpenTable> {
    const files = this.#deps.files();
    const isSmall = artifact.sizeBytes <= maxWholeTableBytes;
    const file = isSmall
      ? undefined
      : await files?.open(generation, artifact, () => this.#forget(slot), signal).catch(ifDiskFailed(signal));
    if (file) return this.#inFile(slot, file, artifact, generation.objectFormat);
    // A small table does not queue behind the cache's downloads of packs.
    const cached = isSmall ? await files?.read(artifact, signal).catch(ifDiskFailed(signal)) : undefined;
    const bytes = cached ?? (await readArtifact(this.#deps, generation.poolId, artifact, signal));
    if (isSmall && !cached) await files?.add(artifact, bytes);
    return this.#inMemory(slot, bytes, generation.objectFormat);
  }

  #inFile(slot: Slot, file: RefTableFile, { name, sizeBytes }: Artifact, format: ObjectFormat): OpenTable {
    const onDamage = () => {
      this.#forget(slot);
      file.discard();
    };
    try {
      const read = (position: number, length: number) => file.read(position, length);
      return { file, table: new BlockRefTable({ sizeBytes, sha256: digestIn(name), read, onDamage }, format) };
    } catch (error) {
      file[Symbol.dispose]();
      throw error;
    }
  }

  /** A large table is not parsed at once, which would block the event loop. */
  #inMemory(slot: Slot, bytes: Uint8Array, format: ObjectFormat): OpenTable {
    if (bytes.length <= maxWholeTableBytes) return { bytes, table: parseRefTable(bytes, format) };
    const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
    const read = (position: number, length: number) => text.subarray(position, position + length);
    const source = { sizeBytes: text.length, memoryBytes: text.length, sha256: digestIn(slot.name), read };
    return { bytes, table: new BlockRefTable({ ...source, onDamage: () => this.#forget(slot) }, format) };
  }
}

/** A node reads refs even if its disk is full or failing. Rethrows aborts and the errors of the store. */
export function ifDiskFailed(signal: AbortSignal): (error: unknown) => undefined {
  return (error) => {
    signal.throwIfAborted();
    if (CodedError.is(error) && error.code !== "limit_exceeded" && error.code !== "internal") throw error;
    return undefined;
  };
}

function memoryOf({ open }: Slot): number {
  return open?.table.byteSize ?? 0;
}

function digestIn(artifactName: string): string {
  return parseArtifactName(artifactName)?.sha256 ?? "";
}
