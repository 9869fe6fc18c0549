import { abortable, CodedError } from "../../base/index.ts";
import { type GitChild, gitFailed } from "../processes/process-gate.ts";

/** Two trees by their full ids, the old one first. */
export type TreeIds = readonly [string, string];

/** One `git diff-tree --stdin` process, which serves one request at a time. */
export class DiffTreeProcess implements AsyncDisposable {
  readonly #child: GitChild;
  readonly #chunks: AsyncIterator<Buffer>;
  #isIdle = true;
  #hasExited = false;
  #uses = 0;

  constructor(child: GitChild) {
    this.#child = child;
    this.#chunks = child.stdout.iterator({ destroyOnReturn: false });
    void child.exited.then(() => {
      this.#hasExited = true;
    });
  }

  /** Whether it runs, and has written all of its last response. */
  get isReusable(): boolean {
    return this.#isIdle && !this.#hasExited;
  }

  get uses(): number {
    return this.#uses;
  }

  /**
   * Yields what `git diff-tree OLD NEW` would print. Git echoes a line that is no object id, so `marker` ends the response. It must be
   * unguessable, since no file may contain it. Errors: those of `gitFailed`, the signal's reason.
   */
  async *diff(trees: TreeIds, marker: string, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    this.#isIdle = false;
    this.#uses++;
    const [header, trailer] = [`${trees.join(" ")}\n`, `end ${marker}\n`].map((line) => Buffer.from(line)) as [Buffer, Buffer];
    this.#child.stdin.write(Buffer.concat([header, trailer]));
    let held: Buffer = Buffer.alloc(0);
    while (!held.includes("\n")) held = await this.#readAfter(held, signal);
    // Git skips a line whose first tree it cannot read.
    if (!held.subarray(0, header.length).equals(header)) throw new CodedError("git_failed", "git cannot read a tree", { trees });
    held = held.subarray(header.length);
    while (!held.subarray(-trailer.length).equals(trailer)) {
      if (held.length > trailer.length) yield held.subarray(0, -trailer.length);
      held = await this.#readAfter(held.subarray(-trailer.length), signal);
    }
    this.#isIdle = true;
    if (held.length > trailer.length) yield held.subarray(0, -trailer.length);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#isIdle = false;
    // A pending read ends with the stream, and until then git may be blocked in a write.
    this.#child.stdout.destroy();
    await this.#child[Symbol.asyncDispose]();
  }

  async #readAfter(held: Buffer, signal: AbortSignal): Promise<Buffer> {
    const { done, value } = await abortable(this.#chunks.next(), signal);
    if (done) throw gitFailed("diff-tree", await abortable(this.#child.exited, signal));
    return held.length === 0 ? value : Buffer.concat([held, value]);
  }
}
