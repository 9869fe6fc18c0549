import type { Clock } from "../../base/index.ts";
import type { MemberInfo, MemberStatus } from "../../routing/index.ts";

/** Something that happened to a member. */
export interface MemberEvent {
  /** Milliseconds since 1970. */
  readonly atMs: number;
  readonly node: string;
  /** Follows the member's name: `is ready`. */
  readonly what: string;
}

const maxEvents = 100;

const phrases: Readonly<Record<MemberStatus, string>> = {
  warming: "is warming up",
  ready: "is ready",
  draining: "is draining",
  alive: "is alive",
  suspect: "is suspect",
  failed: "has failed",
  left: "has left",
};

/** The changes between two views that are worth displaying. Pure. */
export function memberChanges(before: readonly MemberInfo[], after: readonly MemberInfo[]): Omit<MemberEvent, "atMs">[] {
  const known = new Map(before.map((member) => [member.name, member]));
  const present = new Set(after.map(({ name }) => name));
  const changed = after.flatMap((member) => changesOf(known.get(member.name), member).map((what) => ({ node: member.name, what })));
  const forgotten = before
    .filter(({ name }) => !present.has(name))
    .map(({ name }) => ({ node: name, what: "was removed from the member list" }));
  return [...changed, ...forgotten];
}

function changesOf(before: MemberInfo | undefined, { status, weight, version }: MemberInfo): string[] {
  if (!before) return [phrases[status]];
  // A member that is gone has no meaningful weight or version.
  const wasThere = before.weight > 0 && weight > 0;
  const isOwnChange = before.status === "ready" && status === "ready";
  return [
    ...(before.version !== version && before.version !== "" && version !== ""
      ? [`changed version from ${before.version} to ${version}`]
      : []),
    ...(before.status !== status ? [phrases[status]] : []),
    ...(wasThere && before.weight !== weight ? [`changed weight from ${before.weight} to ${weight}`] : []),
    ...(isOwnChange && weight === 0 && before.weight > 0 ? ["withdrew from the ring"] : []),
    ...(isOwnChange && weight > 0 && before.weight === 0 ? ["returned to the ring"] : []),
  ];
}

/** Keeps the most recent member events. */
export class MemberLog {
  readonly #clock: Clock;
  #members: readonly MemberInfo[] = [];
  #events: readonly MemberEvent[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The newest first. */
  get events(): readonly MemberEvent[] {
    return this.#events;
  }

  /** Call this with the members after each change. */
  record(members: readonly MemberInfo[]): void {
    const atMs = this.#clock.now();
    const added = memberChanges(this.#members, members).map((change) => ({ atMs, ...change }));
    this.#members = members;
    if (added.length > 0) this.#events = [...added.reverse(), ...this.#events].slice(0, maxEvents);
  }
}
