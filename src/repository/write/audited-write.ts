import { type PushReport, reportOf } from "../../git/index.ts";
import type { AuditEvent, AuditLog } from "../../policy/audit/index.ts";
import { isZeroOid, type RefResult, type RefUpdate } from "../../refs/index.ts";
import type { ReceivePackOptions, RepositoryWrite } from "../repositories.ts";
import type { RepositoryVersion } from "../repository-version.ts";
import type { Origin, WriteRequest } from "./write-request.ts";

/** A write whose result is in the audit log. */
export class AuditedWrite implements RepositoryWrite {
  readonly #write: RepositoryWrite;
  readonly #baseEvent: AuditEvent;
  readonly #audit: AuditLog;

  constructor(write: RepositoryWrite, event: AuditEvent, audit: AuditLog) {
    this.#write = write;
    this.#baseEvent = event;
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
    options: ReceivePackOptions = {},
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

  push(request: WriteRequest<AsyncIterable<Uint8Array>>, signal: AbortSignal): Promise<readonly RefResult[]> {
    return this.#noted(request.commands, this.#write.push(request, signal));
  }

  async keep(pack: AsyncIterable<Uint8Array>, signal: AbortSignal, origin?: Origin): Promise<void> {
    await this.#write.keep(pack, signal, origin);
  }

  commit(request: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]> {
    return this.#noted(request.commands, this.#write.commit(request, signal));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#write[Symbol.asyncDispose]();
  }

  get #event(): AuditEvent {
    const { repository } = this.#baseEvent;
    return { ...this.#baseEvent, repository: repository && { ...repository, id: this.repoId } };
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
