import type { Clock } from "../base/index.ts";
import type { Artifact } from "../storage/index.ts";

/** How long an oversize repository stays after its last use. */
const maxIdleMs = 3_600_000;

/**
 * The artifacts of recently used repositories that are larger than the whole cache. They do not count against its limit: evicting the
 * others would not make them fit, and evicting them would cost a download for each request.
 */
export class OversizeArtifacts {
  readonly #maxBytes: number;
  readonly #clock: Clock;
  /** When each was last used, by name. */
  readonly #usedAtMs = new Map<string, number>();

  constructor(options: { readonly maxBytes: number }, deps: { readonly clock: Clock }) {
    this.#maxBytes = options.maxBytes;
    this.#clock = deps.clock;
  }

  get isEmpty(): boolean {
    return this.#usedAtMs.size === 0;
  }

  /** Notes the use of artifacts that are needed together. Returns whether they are oversize. */
  noteUse(artifacts: readonly Artifact[]): boolean {
    if (artifacts.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) <= this.#maxBytes) return false;
    const nowMs = this.#clock.monotonic();
    for (const { name } of artifacts) this.#usedAtMs.set(name, nowMs);
    return true;
  }

  has(name: string): boolean {
    return this.#usedAtMs.has(name);
  }

  names(): Iterable<string> {
    return this.#usedAtMs.keys();
  }

  /** Forgets the artifacts that have been idle for too long, and returns their names. */
  expire(): readonly string[] {
    const nowMs = this.#clock.monotonic();
    const idle = [...this.#usedAtMs].filter(([, usedAtMs]) => nowMs - usedAtMs >= maxIdleMs).map(([name]) => name);
    for (const name of idle) this.#usedAtMs.delete(name);
    return idle;
  }
}
