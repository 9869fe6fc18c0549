import { LRUCache } from "lru-cache";
import { type Clock, CodedError, entryLimit } from "../../../base/index.ts";
import {
  type AppliedCommands,
  committedCommands,
  maxNoticeBytes,
  type Outbox,
  type OutboxEntry,
  type PendingEntry,
  parseOutboxEntry,
} from "../../../hooks/index.ts";
import { isObjectTooLarge, listPages, type ObjectStore } from "../../../objectstore/index.ts";
import { type CommittedEntry, zeroOid } from "../../../refs/index.ts";
import { digestOfBytes, type Generation, outboxPrefix, type RepositoryStorage } from "../../../storage/index.ts";

export interface StoredOutboxDeps {
  readonly store: Pick<ObjectStore, "put" | "get" | "list" | "delete">;
  readonly storage: Pick<RepositoryStorage, "generationAt" | "refTable">;
  readonly clock: Clock;
  readonly cluster: OutboxCluster;
}

/** What a node knows of the other nodes, which may have left outbox entries. */
export interface OutboxCluster {
  /** This node's own name, the same after a restart. */
  readonly self: string;
  /** The names of the known nodes, and whether each is alive. */
  nodes(): ReadonlyMap<string, boolean>;
  /** Whether this node takes over a repository's entries from a dead node. */
  isMine(relativePath: string): boolean;
  /** The live nodes that cannot relay GitLab's callbacks to this one. Default: none. */
  withoutRelay?(): readonly string[];
}

/** A push whose entry was not renewed for this long will never be committed. */
const abandonedAfterMs = 3_600_000;
/** The bound of reads. Earlier releases did not check what they wrote. */
const maxStoredBytes = 4 * maxNoticeBytes;

/** The hooks' outbox in the object store, so that another node can notify the hooks if this one dies. */
export class StoredOutbox implements Outbox {
  readonly #deps: StoredOutboxDeps;
  /** The last generation up to which an entry was not committed. A busy repository has many, and each round checks again. */
  readonly #checkedGenerations = new LRUCache<string, number>(entryLimit(10_000));
  /** The entries that records commit, by number and path. The entries of a dead node search the same records. */
  readonly #committed = new LRUCache<string, readonly CommittedEntry[]>({
    maxSize: 16 * 1024 ** 2,
    sizeCalculation: (entries) => entries.reduce((sum, { moved }) => sum + 256 + moved.length, 256),
  });
  /** The ids of the stored entries that exceed the limit already. Their delivery may still record its progress. */
  readonly #oversize = new Set<string>();

  constructor(deps: StoredOutboxDeps) {
    this.#deps = deps;
  }

  /** Errors: `limit_exceeded`, those of the store. */
  async put(entry: OutboxEntry, signal: AbortSignal): Promise<void> {
    const bytes = encodeEntry(entry);
    if (bytes.length > (this.#oversize.has(entry.id) ? maxStoredBytes : maxNoticeBytes)) {
      const message = `the post-receive event of a push may take at most ${maxNoticeBytes} bytes; push fewer refs at once`;
      throw new CodedError("limit_exceeded", message, { sizeBytes: bytes.length });
    }
    await this.#deps.store.put(this.#key(entry), bytes, signal);
  }

  async remove(entry: OutboxEntry, signal: AbortSignal): Promise<void> {
    await this.#deps.store.delete(this.#key(entry), signal);
    this.#oversize.delete(entry.id);
  }

  async *pending(signal: AbortSignal): AsyncGenerator<PendingEntry> {
    const { store, cluster } = this.#deps;
    // Gossip soon forgets a dead node, so an unknown one counts as gone. If it lives, a notification may be delivered twice.
    const live = new Set([...cluster.nodes()].flatMap(([name, isAlive]) => (isAlive ? [folderOf(name)] : [])));
    const own = folderOf(cluster.self);
    for await (const page of listPages(store, { prefix: outboxPrefix }, signal)) {
      for (const { key } of page.objects) {
        const [folder = "", id = ""] = key.slice(outboxPrefix.length).split("/");
        if (folder !== own && live.has(folder)) continue;
        const read = async (readSignal: AbortSignal) => {
          const entry = await this.#read(key, readSignal);
          return entry && (folder === own || cluster.isMine(entry.repository.relativePath)) ? entry : undefined;
        };
        yield { id, read };
      }
    }
  }

  /** Errors: `corrupt`. */
  async #read(key: string, signal: AbortSignal): Promise<OutboxEntry | undefined> {
    const damaged = () => new CodedError("corrupt", "a damaged outbox entry cannot be delivered; delete it from the store", { key });
    const bytes = await this.#deps.store.get(key, maxStoredBytes, signal).catch((error: unknown) => {
      throw isObjectTooLarge(error) ? damaged() : error;
    });
    if (!bytes) return undefined;
    const entry = decodeEntry(bytes);
    if (!entry) throw damaged();
    if (bytes.length > maxNoticeBytes) this.#oversize.add(entry.id);
    return entry;
  }

  /** Looks for the record that commits the entry. Where a record does not list its entries, infers what it may have moved. */
  async appliedCommands(entry: OutboxEntry, signal: AbortSignal): Promise<AppliedCommands> {
    const { storage, clock } = this.#deps;
    const { id, repository, commands } = entry;
    // Read before the records, so that no commit falls between the two.
    const isAbandoned = clock.now() - entry.writtenAtMs > abandonedAfterMs;
    const inferred = new Set<OutboxEntry["commands"][number]>();
    const found = () => commands.filter((command) => inferred.has(command));
    for (let n = Math.max(entry.base, this.#checkedGenerations.get(id) ?? 0) + 1; inferred.size < commands.length; n++) {
      const cacheKey = `${n} ${repository.relativePath}`;
      let listed = this.#committed.get(cacheKey);
      if (!listed) {
        const generation = await storage.generationAt(repository.relativePath, n, signal);
        if (generation === "unreadable") return { commands };
        if (!generation) return { commands: found(), ...(!isAbandoned && { openAfter: n - 1 }) };
        if (generation.state === "deleted") break;
        listed = listedEntries(generation);
        if (listed) this.#committed.set(cacheKey, listed);
        else for (const command of await this.#mayHaveMoved(entry, generation, signal)) inferred.add(command);
      }
      const committed = listed?.find((one) => one.id === id);
      if (committed) return { commands: committedCommands(entry, committed) };
      if (inferred.size === 0) this.#checkedGenerations.set(id, n);
    }
    return { commands: found() };
  }

  /** The commands whose refs a generation has changed. In a record of the entry's node, a later push may have replaced their values. */
  async #mayHaveMoved(
    { node, commands, inferred }: OutboxEntry,
    generation: Generation,
    signal: AbortSignal,
  ): Promise<OutboxEntry["commands"]> {
    const { storage } = this.#deps;
    const { path, n, repoId, writer, objectFormat } = generation;
    const previous = n > 1 ? await storage.generationAt(path, n - 1, signal) : undefined;
    if (previous === "unreadable") return commands;
    try {
      using before = previous?.repoId === repoId ? await storage.refTable(previous, signal) : undefined;
      using after = await storage.refTable(generation, signal);
      const none = zeroOid(objectFormat);
      const notified = new Set(inferred);
      return commands.filter(({ ref, newOid }, at) => {
        const oid = after.refs.get(ref)?.oid ?? none;
        return oid !== (before?.refs.get(ref)?.oid ?? none) && (oid === newOid || (writer === node && !notified.has(at)));
      });
    } catch (error) {
      if (!CodedError.is(error, "artifact_missing")) throw error;
      // The refs were garbage-collected. A spurious notification is better than a lost one.
      return commands;
    }
  }

  #key({ id, node }: OutboxEntry): string {
    return `${outboxPrefix}${folderOf(node)}/${id}`;
  }
}

/** Undefined if the record may commit entries and does not list them. */
function listedEntries({ change }: Generation): readonly CommittedEntry[] | undefined {
  return change && (change.outbox ?? (change.kind === "push" || change.kind === "create" ? undefined : []));
}

/**
 * The checksum is the value of a first `id` member, which the real one overrides. Commit bdc00960 would copy any other member when it
 * updates the entry, and the checksum would be stale.
 */
function encodeEntry(entry: OutboxEntry): Uint8Array {
  const members = Buffer.from(JSON.stringify(entry).slice(1));
  return Buffer.concat([Buffer.from(`{"id":"sha256:${digestOfBytes(members)}",`), members]);
}

/** Undefined if the entry is damaged. */
function decodeEntry(bytes: Uint8Array): OutboxEntry | undefined {
  const text = Buffer.from(bytes).toString("utf8");
  const [prefix, checksum] = /^\{"id":"sha256:([0-9a-f]{64})",/.exec(text) ?? [];
  return prefix === undefined || checksum === digestOfBytes(bytes.subarray(prefix.length)) ? parseOutboxEntry(text) : undefined;
}

/** The names of nodes may have characters that keys cannot have. */
function folderOf(node: string): string {
  return digestOfBytes(Buffer.from(node)).slice(0, 32);
}
