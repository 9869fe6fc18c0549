import { closeSync, fstatSync, openSync, readSync, statSync, writeSync } from "node:fs";
import { type Clock, CodedError, errnoOf } from "../../base/index.ts";

/** How often a write checks whether the file was rotated. */
const recheckMs = 1000;

/**
 * An append-only file that is reopened after it is moved or removed. Several processes can write to it. Writes are synchronous, so that a
 * line is written before the client gets its response.
 */
export class AuditFile implements Disposable {
  readonly #path: string;
  readonly #clock: Clock;
  #descriptor: number | undefined;
  #checkedAtMs: number;
  /** Whether the last line may be incomplete, because the disk was full or a process died. */
  #isTorn = false;

  /** Errors: `bad_config` if the file cannot be written. */
  constructor(path: string, clock: Clock) {
    this.#path = path;
    this.#clock = clock;
    this.#checkedAtMs = clock.monotonic();
    try {
      this.#descriptor = this.#open();
    } catch (error) {
      throw new CodedError("bad_config", "the audit log cannot be written", { key: "audit.file", path, errno: errnoOf(error) });
    }
  }

  /** Errors: those of the platform. */
  write(line: string): void {
    const nowMs = this.#clock.monotonic();
    if (nowMs - this.#checkedAtMs >= recheckMs) {
      this.#checkedAtMs = nowMs;
      if (this.#wasMoved()) this.reopen();
    }
    this.#descriptor ??= this.#open();
    const bytes = Buffer.from(`${this.#isTorn ? "\n" : ""}${line}\n`);
    this.#isTorn = true;
    for (let at = 0; at < bytes.length; ) at += writeSync(this.#descriptor, bytes, at);
    this.#isTorn = false;
  }

  /** Makes the next write reopen the file. */
  reopen(): void {
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }

  [Symbol.dispose](): void {
    this.reopen();
  }

  #open(): number {
    const descriptor = openSync(this.#path, "a", 0o600);
    this.#isTorn = endsMidLine(this.#path);
    return descriptor;
  }

  #wasMoved(): boolean {
    if (this.#descriptor === undefined) return false;
    const onDisk = statSync(this.#path, { throwIfNoEntry: false });
    const opened = fstatSync(this.#descriptor);
    return onDisk?.ino !== opened.ino || onDisk.dev !== opened.dev;
  }
}

function endsMidLine(path: string): boolean {
  try {
    if (!statSync(path).isFile()) return false;
    const descriptor = openSync(path, "r");
    try {
      const last = Buffer.alloc(1);
      return readSync(descriptor, last, 0, 1, fstatSync(descriptor).size - 1) === 1 && last[0] !== 0x0a;
    } finally {
      closeSync(descriptor);
    }
  } catch {
    // The file is write-only for the node, or is empty.
    return false;
  }
}
