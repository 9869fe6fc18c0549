import { LRUCache } from "lru-cache";
import { type Clock, CodedError } from "../../base/index.ts";
import { maxNoticeBytes, type Outbox, type OutboxEntry, parseOutboxEntry, type ReadOutboxEntry } from "../../hooks/index.ts";
import { listPages, type ObjectStore } from "../../objectstore/index.ts";
import type { Logger } from "../../observability/index.ts";
import { zeroOid } from "../../refs/index.ts";
import { digestOfBytes, outboxPrefix, type RepositoryStorage } from "../../storage/index.ts";

export interface StoredOutboxDeps {
  readonly store: Pick<ObjectStore, "put" | "get" | "list" | "delete">;
  readonly storage: Pick<RepositoryStorage, "historyPastDamage" | "refTable">;
  readonly clock: Clock;
  readonly logger: Logger;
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

/** A push that has not committed after this time never will. Also the age at which the entries of unknown nodes are taken over. */
const settledAfterMs = 3_600_000;

/** The hooks' outbox in the object store, so that another node can notify the hooks if this one dies. */
export class StoredOutbox implements Outbox {
  readonly #deps: StoredOutboxDeps;
  /** The last generation in which the refs of an entry had not moved. A busy repository has many, and each round checks again. */
  readonly #checkedGenerations = new LRUCache<string, number>({ max: 10_000 });

  constructor(deps: StoredOutboxDeps) {
    this.#deps = deps;
  }

  async put(entry: OutboxEntry, signal: AbortSignal): Promise<void> {
    await this.#deps.store.put(this.#key(entry), encodeEntry(entry), signal);
  }

  async remove(entry: OutboxEntry, signal: AbortSignal): Promise<void> {
    await this.#deps.store.delete(this.#key(entry), signal);
  }

  async *pending(isInProgress: (id: string) => boolean, signal: AbortSignal): AsyncGenerator<ReadOutboxEntry> {
    const { store, clock, cluster } = this.#deps;
    const known = new Map([...cluster.nodes()].map(([name, isAlive]) => [folderOf(name), isAlive]));
    const own = folderOf(cluster.self);
    for await (const page of listPages(store, { prefix: outboxPrefix }, signal)) {
      for (const { key, lastModifiedMs } of page.objects) {
        const [folder = "", id = ""] = key.slice(outboxPrefix.length).split("/");
        const isOwn = folder === own;
        const isOrphan = known.get(folder) === false || (!known.has(folder) && clock.now() - lastModifiedMs > settledAfterMs);
        if (isOwn ? isInProgress(id) : !isOrphan) continue;
        yield async (readSignal) => {
          const text = await store.get(key, maxNoticeBytes, readSignal);
          const entry = text && decodeEntry(text);
          if (text && !entry) this.#deps.logger.warn("a damaged hook notice cannot be delivered; delete it from the store", { key });
          return entry && (isOwn || cluster.isMine(entry.repository.relativePath)) ? entry : undefined;
        };
      }
    }
  }

  /** Looks for the generation in which the refs have the new values of the push. */
  async appliedCommands(
    { id, repository, base, commands, writtenAtMs }: OutboxEntry,
    signal: AbortSignal,
  ): Promise<OutboxEntry["commands"] | undefined> {
    const { storage, clock } = this.#deps;
    for (let n = (this.#checkedGenerations.get(id) ?? base) + 1; ; n++) {
      const [found] = await storage.historyPastDamage(repository.relativePath, { from: n, limit: 1 }, signal);
      if (found && "unreadable" in found) return commands;
      if (found?.generation.n !== n) break;
      const { generation } = found;
      if (generation.state === "deleted" || generation.writtenAtMs - writtenAtMs > settledAfterMs) return [];
      using held = await storage.refTable(generation, signal).catch((error: unknown) => {
        if (!CodedError.is(error, "artifact_missing")) throw error;
        return undefined;
      });
      // Its refs were garbage-collected. A spurious notification is better than a lost one.
      if (!held) return commands;
      const none = zeroOid(generation.objectFormat);
      const moved = commands.filter(({ ref, newOid }) => (held.refs.get(ref)?.oid ?? none) === newOid);
      if (moved.length > 0) return moved;
      this.#checkedGenerations.set(id, n);
    }
    return clock.now() - writtenAtMs > settledAfterMs ? [] : undefined;
  }

  #key({ id, node }: OutboxEntry): string {
    return `${outboxPrefix}${folderOf(node)}/${id}`;
  }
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
