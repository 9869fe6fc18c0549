import { isZeroOid, type RefUpdate } from "../../refs/index.ts";
import type { VersionDirs } from "../directories/version-view.ts";
import { type GitChild, gitFailed, type ProcessGate } from "../processes/process-gate.ts";

/**
 * A `git update-ref --stdin` process, which can run several transactions, one after the other. It locks refs only in `prepare`. Disposing
 * drops a transaction that is not committed. The process has ended after an error.
 */
export class RefTransaction implements AsyncDisposable {
  readonly #child: GitChild;
  readonly #output: AsyncIterator<Buffer>;
  #received = "";
  #begun = false;

  private constructor(child: GitChild) {
    this.#child = child;
    this.#output = (child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>)[Symbol.asyncIterator]();
  }

  /** Resolves when the process is ready. `mark` is a value in its environment. Errors: those of the gate, `git_failed`. */
  static async start(gate: ProcessGate, directories: VersionDirs, mark: string, signal: AbortSignal): Promise<RefTransaction> {
    const transaction = new RefTransaction(
      await gate.start({ command: "update-ref", flags: ["--stdin", "-z"], directories, mark }, signal),
    );
    try {
      await transaction.#begin();
      return transaction;
    } catch (error) {
      await transaction[Symbol.asyncDispose]();
      throw error;
    }
  }

  /**
   * Locks the refs and compares each with the old value in its update, unless that deletes a symbolic ref whose target does not exist.
   * Deleting a symbolic ref leaves its target alone. Errors: `git_failed` with git's reason.
   */
  async prepare(updates: readonly RefUpdate[]): Promise<void> {
    await this.#begin();
    const lines = updates.map(({ ref, oldOid, newOid }) =>
      isZeroOid(newOid) ? `option no-deref\0delete ${ref}\0${isZeroOid(oldOid) ? "" : oldOid}\0` : `update ${ref}\0${newOid}\0${oldOid}\0`,
    );
    this.#child.stdin.write(Buffer.from(lines.join(""), "latin1"));
    await this.#send("prepare");
  }

  /** Moves the refs. Errors: `git_failed`. Some refs may have moved then. */
  async commit(): Promise<void> {
    await this.#send("commit");
    this.#begun = false;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#child.stdin.end();
    await this.#child[Symbol.asyncDispose]();
  }

  async #begin(): Promise<void> {
    if (!this.#begun) await this.#send("start");
    this.#begun = true;
  }

  async #send(word: "start" | "prepare" | "commit"): Promise<void> {
    this.#child.stdin.write(`${word}\0`);
    const response = `${word}: ok\n`;
    while (!this.#received.startsWith(response)) {
      const next = await this.#output.next().catch(() => ({ done: true, value: undefined }) as const);
      if (next.done) throw gitFailed("update-ref", await this.#child.exited);
      this.#received += next.value.toString("latin1");
    }
    this.#received = this.#received.slice(response.length);
  }
}
