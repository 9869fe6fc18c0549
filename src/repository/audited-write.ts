import { type CheckedPush, type PushReport, reportOf, type ServerPush } from "../git/index.ts";
import type { AuditEvent, AuditLog } from "../policy/audit/index.ts";
import { isZeroOid, type RefResult, type RefUpdate } from "../refs/index.ts";
import type { PushOptions, RepositoryVersion, RepositoryWrite } from "./repositories.ts";

/** A write whose result is in the audit log. */
export class AuditedWrite implements RepositoryWrite {
  readonly #write: RepositoryWrite;
  readonly #origin: AuditEvent;
  readonly #audit: AuditLog;

  constructor(write: RepositoryWrite, event: AuditEvent, audit: AuditLog) {
    this.#write = write;
    this.#origin = event;
    this.#audit = audit;
  }

  get base(): RepositoryVersion {
    return this.#write.base;
  }

  get repoId(): string | undefined {
    return this.#write.repoId;
  }

  quarantineDir(): Promise<string> {
    return this.#write.quarantineDir();
  }

  async *receivePack(
    body: AsyncIterable<Uint8Array>,
    signal: AbortSignal,
    options: PushOptions = {},
  ): AsyncGenerator<Uint8Array, void, undefined> {
    let isAudited = false;
    const onReport = (report: PushReport) => {
      isAudited = true;
      this.#auditReport(report);
      options.onReport?.(report);
    };
    try {
      yield* this.#write.receivePack(body, signal, { ...options, onReport });
    } catch (error) {
      if (!isAudited) this.#audit.write({ ...this.#event, error });
      throw error;
    }
  }

  push(push: ServerPush, signal: AbortSignal, options?: PushOptions): Promise<readonly RefResult[]> {
    return this.#noted(push.updates, this.#write.push(push, signal, options));
  }

  async keep(pack: AsyncIterable<Uint8Array>, signal: AbortSignal, options?: Pick<PushOptions, "isImport">): Promise<void> {
    await this.#write.keep(pack, signal, options);
  }

  commit(push: CheckedPush, signal: AbortSignal): Promise<readonly RefResult[]> {
    return this.#noted(push.commands, this.#write.commit(push, signal));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#write[Symbol.asyncDispose]();
  }

  get #event(): AuditEvent {
    const { repository } = this.#origin;
    return { ...this.#origin, repository: repository && { ...repository, id: this.repoId } };
  }

  async #noted(changes: readonly RefUpdate[], writing: Promise<readonly RefResult[]>): Promise<readonly RefResult[]> {
    this.#auditReport(await reportOf(changes, writing));
    return await writing;
  }

  #auditReport({ changes, reasons, error }: PushReport): void {
    const { symbolicRefs } = this.base;
    const refs = changes.map(({ ref, oldOid, newOid }, index) => {
      const target = isZeroOid(newOid) ? undefined : symbolicRefs?.get(ref);
      return { ref, target, old: oldOid, new: newOid, reason: reasons[index] };
    });
    this.#audit.write({ ...this.#event, refs, ...(error === undefined ? {} : { error }) });
  }
}
