/** Enough of a line to classify it. */
const maxLineLength = 32;

/** Reads the stderr of `git fetch`, which exits with 1 both for refs that it leaves alone and for refs that it fails to fetch or to write. */
export class FetchErrors {
  #line = "";
  #hasRejected = false;
  #hasFailed = false;

  push(chunk: Uint8Array): void {
    const lines = (this.#line + Buffer.from(chunk).toString("latin1")).split("\n");
    this.#line = (lines.pop() as string).slice(0, maxLineLength);
    for (const line of lines) {
      if (line.startsWith(" ! [rejected]")) this.#hasRejected = true;
      else if (/^(?: ! |error:|fatal:)/.test(line)) this.#hasFailed = true;
    }
  }

  /** Whether git has only refused to move refs, because that would be no fast-forward or replace a tag. */
  get areOnlyRejections(): boolean {
    return this.#hasRejected && !this.#hasFailed;
  }
}
