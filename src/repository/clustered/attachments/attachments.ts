import { text } from "node:stream/consumers";
import { CodedError, type RepositoryName } from "../../../base/index.ts";
import { isObjectTooLarge, type ObjectStore } from "../../../objectstore/index.ts";
import {
  attachmentKey,
  type Backup,
  copiedFromBackup,
  digestOfBytes,
  type Findings,
  type Generation,
  ifDamaged,
  mergeFindings,
  type PoolIncarnation,
  problem,
  type RepositoryStorage,
} from "../../../storage/index.ts";

export interface AttachmentsDeps {
  readonly store: Pick<ObjectStore, "get" | "open" | "put" | "delete">;
  readonly storage: Pick<RepositoryStorage, "newest">;
}

/** What an attachment holds, with the RPC that replaces it. */
const replacedBy = { "custom-hooks": "SetCustomHooks", "object-pool": "DisconnectGitAlternates" } as const;
/** The others are replaced by the next hook that runs. */
type Kind = keyof typeof replacedBy | "hook-index" | "hook-paths";

const format = "1";
const headerPattern = new RegExp(`^${format} ([0-9a-f]{64})\n$`);
const headerBytes = format.length + 66;
/** Every release reads an attachment of this size. */
const maxNewBytes = 128 * 1024 ** 2;
/** The bound of reads. Releases up to 0.2.0 did not check what they wrote, and JSON may escape every character of the hooks' paths. */
const maxBytes = 160 * 1024 ** 2;

/**
 * JSON documents that belong to one incarnation of a repository but to none of its generations. The last write wins. Each is stored as a
 * line with the format and the SHA-256 of the JSON, then the JSON.
 */
export class Attachments {
  readonly #deps: AttachmentsDeps;

  constructor(deps: AttachmentsDeps) {
    this.#deps = deps;
  }

  /** The newest generation of a repository. Errors: `repository_not_found`. */
  async incarnationOf({ relativePath }: RepositoryName, signal: AbortSignal): Promise<Generation> {
    const newest = await this.#deps.storage.newest(relativePath, signal);
    if (!newest) throw new CodedError("repository_not_found", "repository not found", { relativePath });
    return newest;
  }

  /** Undefined if there is none. Errors: `corrupt`. */
  async get<T>(
    incarnation: PoolIncarnation,
    kind: Kind,
    signal: AbortSignal,
  ): Promise<{ readonly value: T; readonly digest: string } | undefined> {
    const key = attachmentKey(incarnation, kind);
    const stored = await this.#deps.store.get(key, maxBytes, signal).catch((error: unknown) => {
      throw isObjectTooLarge(error) ? damaged(kind, key) : error;
    });
    if (!stored) return undefined;
    const bytes = Buffer.from(stored.buffer, stored.byteOffset, stored.byteLength);
    const json = bytes.subarray(bytes.indexOf("\n") + 1);
    const digest = digestOfBytes(json);
    if (bytes.toString("latin1", 0, bytes.length - json.length) !== `${format} ${digest}\n`) throw damaged(kind, key);
    return { value: JSON.parse(json.toString()) as T, digest };
  }

  /** Finds damaged attachments, and replaces those of which the backup has an intact copy. */
  async check(incarnation: Generation, backup: Backup | undefined, signal: AbortSignal): Promise<Findings> {
    const found: Findings[] = [];
    for (const kind of Object.keys(replacedBy) as Kind[]) {
      await this.get(incarnation, kind, signal).catch(async (error: unknown) => {
        if (!CodedError.is(error, "corrupt")) throw error;
        const copy = backup && (await this.in(backup.store).get<object>(incarnation, kind, signal).catch(ifDamaged(undefined)));
        if (copy) await this.put(incarnation, kind, copy.value, signal);
        found.push(copy ? copiedFromBackup(`the repository's ${kind} object is damaged`) : problem(error.message));
      });
    }
    return mergeFindings(found);
  }

  /** The attachments in another store. */
  in(store: AttachmentsDeps["store"]): Attachments {
    return new Attachments({ ...this.#deps, store });
  }

  /** Reads only the digest that an attachment claims to have. Undefined if there is none. Errors: `corrupt`. */
  async digestOf(incarnation: PoolIncarnation, kind: Kind, signal: AbortSignal): Promise<string | undefined> {
    const key = attachmentKey(incarnation, kind);
    await using stream = await this.#deps.store.open(key, signal, { from: 0, to: headerBytes }).catch((error: unknown) => {
      // The object is empty.
      throw CodedError.is(error, "invalid_argument") ? damaged(kind, key) : error;
    });
    if (!stream) return undefined;
    const digest = headerPattern.exec(await text(stream.body))?.[1];
    if (digest === undefined) throw damaged(kind, key);
    return digest;
  }

  /** Errors: `limit_exceeded`. */
  async put(incarnation: PoolIncarnation, kind: Kind, value: object, signal: AbortSignal): Promise<void> {
    const json = Buffer.from(JSON.stringify(value));
    const sizeBytes = headerBytes + json.length;
    if (sizeBytes > maxNewBytes) {
      throw new CodedError("limit_exceeded", `the repository's ${kind} object may take at most ${maxNewBytes} bytes`, { sizeBytes });
    }
    await this.#deps.store.put(
      attachmentKey(incarnation, kind),
      Buffer.concat([Buffer.from(`${format} ${digestOfBytes(json)}\n`), json]),
      signal,
    );
  }

  async remove(incarnation: Generation, kind: Kind, signal: AbortSignal): Promise<void> {
    await this.#deps.store.delete(attachmentKey(incarnation, kind), signal);
  }
}

function damaged(kind: Kind, key: string): CodedError {
  const remedy = kind === "hook-index" || kind === "hook-paths" ? "" : `; replace it with ${replacedBy[kind]}`;
  return new CodedError("corrupt", `the repository's ${kind} object is damaged${remedy}`, { key });
}
