import type { AuditEvent, AuditLog } from "../audit/index.ts";
import { type CheckedPush, mayHaveMoved, type PushReport } from "../git/index.ts";
import type { RefResult } from "../refs/index.ts";
import type { PushOptions, RepositoryVersion, RepositoryWrite } from "./repositories.ts";

/** A write whose result is in the audit log. */
export class AuditedWrite implements RepositoryWrite {
  readonly #write: RepositoryWrite;
  readonly #event: AuditEvent;
  readonly #audit: AuditLog;

  constructor(write: RepositoryWrite, event: AuditEvent, audit: AuditLog) {
    this.#write = write;
    this.#event = { ...event, repository: event.repository && { ...event.repository, id: write.base.repoId } };
    this.#audit = audit;
  }

  get base(): RepositoryVersion {
    return this.#write.base;
  }

  quarantineDir(): Promise<string> {
    return this.#write.quarantineDir();
  }

  async *receivePack(
    body: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
    options: PushOptions = {},
  ): AsyncGenerator<Uint8Array, void, undefined> {
    let isNoted = false;
    const onReport = (report: PushReport) => {
      isNoted = true;
      this.#note(report);
      options.onReport?.(report);
    };
    try {
      yield* this.#write.receivePack(body, signal, { ...options, onReport });
    } catch (error) {
      if (!isNoted) this.#audit.write({ ...this.#event, error });
      throw error;
    }
  }

  async keep(pack: AsyncIterable<Uint8Array>, signal: AbortSignal, options?: Pick<PushOptions, "isImport">): Promise<void> {
    await this.#write.keep(pack, signal, options);
  }

  async commit(push: CheckedPush, signal: AbortSignal): Promise<readonly RefResult[]> {
    try {
      const results = await this.#write.commit(push, signal);
      const reasons = results.map((result) => (result.status === "ok" ? undefined : result.reason));
      const isUnknown = results.some(({ status }) => status === "unknown");
      this.#note({ changes: push.commands, reasons, error: isUnknown ? mayHaveMoved() : undefined });
      return results;
    } catch (error) {
      this.#note({ changes: push.commands, reasons: [], error });
      throw error;
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#write[Symbol.asyncDispose]();
  }

  #note({ changes, reasons, error }: PushReport): void {
    const refs = changes.map(({ ref, oldOid, newOid }, index) => ({ ref, old: oldOid, new: newOid, reason: reasons[index] }));
    this.#audit.write({ ...this.#event, refs, ...(error === undefined ? {} : { error }) });
  }
}
