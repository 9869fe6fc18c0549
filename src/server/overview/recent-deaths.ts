import type { Clock } from "../../base/index.ts";
import type { NodeCheck } from "../../grpc/services/index.ts";
import type { MemberInfo } from "../../routing/index.ts";

const keepMs = 24 * 3_600_000;
const maxKept = 1000;
const maxListed = 10;

/** Remembers for a day the members that failed and have not come back. Gossip forgets them much sooner. */
export class RecentDeaths {
  readonly #clock: Clock;
  /** When this node learned of each, by name, the oldest first. */
  readonly #diedAtMs = new Map<string, number>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The line of `gitaly status`; empty if no member has died. */
  get checks(): readonly NodeCheck[] {
    const recent = [...this.#diedAtMs].filter(([, atMs]) => this.#clock.now() - atMs < keepMs).reverse();
    if (recent.length === 0) return [];
    const listed = recent.slice(0, maxListed).map(([name, atMs]) => `${name} at ${new Date(atMs).toISOString().slice(0, 19)}Z`);
    const more = recent.length > maxListed ? `, and ${recent.length - maxListed} more` : "";
    return [{ name: "failed_members", ok: true, note: true, message: `died in the last day: ${listed.join(", ")}${more}` }];
  }

  /** Call this with the members after each change. */
  record(members: readonly Pick<MemberInfo, "name" | "status">[]): void {
    for (const { name, status } of members) {
      if (status !== "failed") this.#diedAtMs.delete(name);
      else if (!this.#diedAtMs.has(name)) this.#diedAtMs.set(name, this.#clock.now());
    }
    for (const name of this.#diedAtMs.keys()) if (this.#diedAtMs.size > maxKept) this.#diedAtMs.delete(name);
  }
}
