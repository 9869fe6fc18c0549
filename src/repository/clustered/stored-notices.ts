import { LRUCache } from "lru-cache";
import { type Clock, CodedError } from "../../base/index.ts";
import { maxNoticeBytes, type Notice, type NoticeShelf, parseNotice, type ReadNotice } from "../../hooks/index.ts";
import type { Logger } from "../../observability/index.ts";
import { zeroOid } from "../../refs/index.ts";
import { digestOfBytes, noticesPrefix, type ObjectStore, type RepositoryStorage } from "../../storage/index.ts";

export interface StoredNoticesDeps {
  readonly store: Pick<ObjectStore, "put" | "get" | "list" | "delete">;
  readonly storage: Pick<RepositoryStorage, "historyPastDamage" | "refTable">;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly cluster: NoticeCluster;
}

/** What a node knows of the others that may have left notices. */
export interface NoticeCluster {
  /** This node's own name, the same after a restart. */
  readonly self: string;
  /** The names of the nodes that are known, and whether each of them lives. */
  nodes(): ReadonlyMap<string, boolean>;
  /** Whether this node is the one that looks after a repository whose node has died. */
  isMine(relativePath: string): boolean;
  /** The live nodes that cannot relay GitLab's callbacks to this one. Default: none. */
  withoutRelay?(): readonly string[];
}

/** What a push has not committed after this time, it never will. Also the age at which the notices of unknown nodes are taken over. */
const settledAfterMs = 3_600_000;

/** Notices in the object store, so that another node can tell the hooks if this one dies. */
export class StoredNotices implements NoticeShelf {
  readonly #deps: StoredNoticesDeps;
  /** The last generation in which the refs of a notice had not moved. A busy repository has many, and each round looks again. */
  readonly #lookedAt = new LRUCache<string, number>({ max: 10_000 });

  constructor(deps: StoredNoticesDeps) {
    this.#deps = deps;
  }

  async put(notice: Notice, signal: AbortSignal): Promise<void> {
    await this.#deps.store.put(this.#key(notice), encodeNotice(notice), signal);
  }

  async remove(notice: Notice, signal: AbortSignal): Promise<void> {
    await this.#deps.store.delete(this.#key(notice), signal);
  }

  async *left(isAttended: (id: string) => boolean, signal: AbortSignal): AsyncGenerator<ReadNotice> {
    const { store, clock, cluster } = this.#deps;
    const known = new Map([...cluster.nodes()].map(([name, lives]) => [folderOf(name), lives]));
    const own = folderOf(cluster.self);
    let startAfter: string | undefined = noticesPrefix;
    while (startAfter !== undefined) {
      const page = await store.list({ prefix: noticesPrefix, startAfter }, signal);
      for (const { key, lastModifiedMs } of page.objects) {
        const [folder = "", id = ""] = key.slice(noticesPrefix.length).split("/");
        const isOwn = folder === own;
        const isOrphan = known.get(folder) === false || (!known.has(folder) && clock.now() - lastModifiedMs > settledAfterMs);
        if (isOwn ? isAttended(id) : !isOrphan) continue;
        yield async (readSignal) => {
          const text = await store.get(key, maxNoticeBytes, readSignal);
          const notice = text && decodeNotice(text);
          if (text && !notice) this.#deps.logger.warn("a damaged hook notice cannot be delivered; delete it from the store", { key });
          return notice && (isOwn || cluster.isMine(notice.repository.relativePath)) ? notice : undefined;
        };
      }
      startAfter = page.next;
    }
  }

  /** Looks for the generation in which the refs have the new values of the push. */
  async moved({ id, repository, base, commands, writtenAtMs }: Notice, signal: AbortSignal): Promise<Notice["commands"] | undefined> {
    const { storage, clock } = this.#deps;
    for (let n = (this.#lookedAt.get(id) ?? base) + 1; ; n++) {
      const [found] = await storage.historyPastDamage(repository.relativePath, { from: n, limit: 1 }, signal);
      if (found && "unreadable" in found) return commands;
      if (found?.generation.n !== n) break;
      const { generation } = found;
      if (generation.state === "deleted" || generation.writtenAtMs - writtenAtMs > settledAfterMs) return [];
      const refs = await storage.refTable(generation, signal).catch((error: unknown) => {
        if (!CodedError.is(error, "artifact_missing")) throw error;
      });
      // Its refs are collected. It is better to tell hooks too much than too little.
      if (!refs) return commands;
      const none = zeroOid(generation.objectFormat);
      const moved = commands.filter(({ ref, newOid }) => (refs.get(ref)?.oid ?? none) === newOid);
      if (moved.length > 0) return moved;
      this.#lookedAt.set(id, n);
    }
    return clock.now() - writtenAtMs > settledAfterMs ? [] : undefined;
  }

  #key({ id, node }: Notice): string {
    return `${noticesPrefix}${folderOf(node)}/${id}`;
  }
}

/**
 * The checksum is the value of a first `id` member, which the real one overrides. Commit bdc00960 would copy any other member when it
 * updates the notice, and the checksum would be stale.
 */
function encodeNotice(notice: Notice): Uint8Array {
  const members = Buffer.from(JSON.stringify(notice).slice(1));
  return Buffer.concat([Buffer.from(`{"id":"sha256:${digestOfBytes(members)}",`), members]);
}

/** Undefined if the notice is damaged. */
function decodeNotice(bytes: Uint8Array): Notice | undefined {
  const text = Buffer.from(bytes).toString("utf8");
  const [prefix, checksum] = /^\{"id":"sha256:([0-9a-f]{64})",/.exec(text) ?? [];
  return prefix === undefined || checksum === digestOfBytes(bytes.subarray(prefix.length)) ? parseNotice(text) : undefined;
}

/** The names of nodes may have characters that keys cannot have. */
function folderOf(node: string): string {
  return digestOfBytes(Buffer.from(node)).slice(0, 32);
}
