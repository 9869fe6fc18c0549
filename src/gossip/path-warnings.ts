import type { Clock } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { formatAddress } from "./address.ts";
import type { MemberRecord } from "./member-event.ts";

/** Time before the warning about a member is repeated. */
const repeatAfterMs = 600_000;
const maxMembers = 1024;

/** Warns about members that answer over TCP but not over UDP. They stay members, but an operator should open the path. */
export class PathWarnings {
  readonly #clock: Clock;
  readonly #logger: Logger;
  readonly #warnedAtMs = new Map<string, number>();

  constructor(deps: { clock: Clock; logger: Logger }) {
    this.#clock = deps.clock;
    this.#logger = deps.logger;
  }

  /** Called when a member answered a ping over TCP after none over UDP was answered. */
  overStreamOnly(member: MemberRecord): void {
    const nowMs = this.#clock.monotonic();
    const before = this.#warnedAtMs.get(member.name);
    if (before !== undefined && nowMs - before < repeatAfterMs) return;
    if (this.#warnedAtMs.size >= maxMembers) this.#warnedAtMs.clear();
    this.#warnedAtMs.set(member.name, nowMs);
    this.#logger.warn("UDP to a member is blocked, it responds over TCP only", { member: member.name, address: formatAddress(member) });
  }
}
