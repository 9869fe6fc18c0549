import { open, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { CodedError, identifyProcess, isRunning, type ProcessIdentity, parseJson, undefinedIfNotFound } from "../../base/index.ts";
import { type AppliedCommands, type Outbox, type OutboxEntry, type PendingEntry, parseOutboxEntry } from "../../hooks/index.ts";
import { type RefSnapshot, zeroOid } from "../../refs/index.ts";
import { earlyWriteFailure } from "./disk-error.ts";
import { fsyncPath } from "./migrate-pack.ts";
import type { StorageDirectory } from "./storage-directory.ts";

export interface DiskOutboxDeps {
  readonly storages: readonly StorageDirectory[];
  /** The refs of a repository now; undefined if it does not exist any more. */
  readonly readRefs: (repository: OutboxEntry["repository"], signal: AbortSignal) => Promise<RefSnapshot | undefined>;
}

const suffix = ".json";

/** The hooks' outbox in the storage's own directory. A later process notifies the hooks if this one dies. */
export class DiskOutbox implements Outbox {
  readonly #deps: DiskOutboxDeps;

  constructor(deps: DiskOutboxDeps) {
    this.#deps = deps;
  }

  /** Errors: those that say that no ref has moved. */
  async put(entry: OutboxEntry): Promise<void> {
    const file = this.#file(entry);
    const tempFile = `${file}.new`;
    try {
      await using written = await open(tempFile, "w", 0o600);
      await written.writeFile(`${JSON.stringify({ ...entry, process: identifyProcess(process.pid) })}\n`);
      await written.datasync();
      await rename(tempFile, file);
      await fsyncPath(this.#dir(entry));
    } catch (error) {
      await rm(tempFile, { force: true }).catch(() => {});
      throw earlyWriteFailure(error, { ...entry.repository });
    }
  }

  async remove(entry: OutboxEntry): Promise<void> {
    // In this order, a crash leaves no file that nothing removes.
    await rm(this.#appliedFile(entry), { force: true });
    await rm(this.#file(entry), { force: true });
  }

  /** In a file of its own, which is not synced: without it, the commands are inferred. */
  async noteApplied(entry: OutboxEntry): Promise<void> {
    await writeFile(this.#appliedFile(entry), JSON.stringify(entry.commands), { mode: 0o600 }).catch(() => {});
  }

  async *pending(): AsyncGenerator<PendingEntry> {
    const failures: unknown[] = [];
    for (const { outboxDir } of this.#deps.storages) {
      // A storage that takes no writes may lack the directory.
      const names = await readdir(outboxDir)
        .catch(undefinedIfNotFound)
        .catch((error: unknown) => void failures.push(error));
      for (const name of names ?? []) {
        if (!name.endsWith(suffix)) continue;
        const read = async () => {
          const text = await readFile(join(outboxDir, name), "utf8").catch(undefinedIfNotFound);
          if (text === undefined) return undefined;
          const entry = parseOutboxEntry(text) as (OutboxEntry & { readonly process: ProcessIdentity }) | undefined;
          if (!entry)
            throw new CodedError("corrupt", "a damaged outbox entry cannot be delivered; delete it", { file: join(outboxDir, name) });
          return entry.process.pid === process.pid || !isRunning(entry.process) ? entry : undefined;
        };
        yield { id: name.slice(0, -suffix.length), read };
      }
    }
    // It stays in the backlog, and does not keep the other storages' entries from being delivered.
    if (failures.length > 0) yield { id: "unlisted", read: () => Promise.reject(failures[0]) };
  }

  async appliedCommands(entry: OutboxEntry, signal: AbortSignal): Promise<AppliedCommands> {
    const now = await this.#deps.readRefs(entry.repository, signal);
    if (!now) return { commands: [] };
    const noted = parseJson(await readFile(this.#appliedFile(entry), "utf8").catch(() => ""));
    if (Array.isArray(noted)) return { commands: noted as OutboxEntry["commands"] };
    // Another push may have moved a ref once more, so that its value is neither the old nor the new one.
    return { commands: entry.commands.filter(({ ref, oldOid }) => (now.refs.get(ref)?.oid ?? zeroOid(now.objectFormat)) !== oldOid) };
  }

  #appliedFile(entry: OutboxEntry): string {
    return join(this.#dir(entry), `${entry.id}.applied`);
  }

  #dir({ repository }: OutboxEntry): string {
    return this.#deps.storages.find(({ name }) => name === repository.storageName)?.outboxDir ?? "";
  }

  #file(entry: OutboxEntry): string {
    return join(this.#dir(entry), `${entry.id}${suffix}`);
  }
}
