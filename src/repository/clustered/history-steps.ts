import { abortable } from "../../base/index.ts";
import type { StoredVersion } from "../housekeeping.ts";

/** A full repack also writes the commit-graph. */
type Kind = "repack" | "graph";

type Result = StoredVersion | undefined;

/** Runs the steps that read a repository's whole history one at a time. Two at once would do the same work, and one would be discarded. */
export class HistorySteps {
  readonly #running = new Map<string, { readonly kind: Kind; readonly result: Promise<Result> }>();

  /** Waits for the running step. If that has done what `step` would do, returns its result. */
  async run(relativePath: string, kind: Kind, step: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    for (let other = this.#running.get(relativePath); other; other = this.#running.get(relativePath)) {
      const result = await abortable(other.result, signal);
      if (result && (other.kind === "repack" || kind === "graph")) return result;
    }
    const running = step().finally(() => this.#running.delete(relativePath));
    // Its failure is reported to its own caller.
    this.#running.set(relativePath, { kind, result: running.catch(() => undefined) });
    return await running;
  }
}
