import type { Clock } from "../../base/index.ts";
import type { NodeCheck } from "../../grpc/services/index.ts";
import { isGone, type MemberView } from "../../routing/index.ts";
import { describePin, type FormatPin } from "../../storage/index.ts";

/** The pin of a member that is gone lasts this long: the member may only be restarting, and a newer record cannot be taken back. */
const pinOutlivesMs = 3_600_000;

/** A member's pin, as this node remembers it. */
export interface MemberPin extends FormatPin {
  /** When this node noticed that the member is gone; undefined while it is live. */
  readonly goneAtMs?: number | undefined;
}

/** The values of `storage.max_record_format` in the cluster, this node's included. The lowest one applies to every member. */
export class FormatPins {
  readonly #clock: Clock;
  #pins: readonly MemberPin[];

  /** `remembered` are the pins that this node knew when it last stopped. */
  constructor(remembered: readonly MemberPin[], clock: Clock) {
    this.#pins = remembered;
    this.#clock = clock;
  }

  /** The pins in force, lowest first. */
  get all(): readonly MemberPin[] {
    return this.#pins.filter(({ goneAtMs }) => goneAtMs === undefined || this.#clock.now() - goneAtMs < pinOutlivesMs);
  }

  get lowest(): MemberPin | undefined {
    return this.all[0];
  }

  /** The line of `gitaly status` about pins; empty if there is none. */
  get checks(): readonly NodeCheck[] {
    const describe = ({ goneAtMs, ...pin }: MemberPin) =>
      goneAtMs === undefined
        ? describePin(pin)
        : `${describePin(pin)}, which is gone; its pin ends at ${new Date(goneAtMs + pinOutlivesMs).toISOString()}`;
    const [lowest, ...others] = this.all;
    if (!lowest) return [];
    const more = others.length === 0 ? "" : `; other pinned nodes: ${others.length}`;
    return [{ name: "record_format", ok: true, note: true, message: describe(lowest) + more }];
  }

  /** Call this with each new view. What a live member announces replaces its earlier pin at once. */
  update({ members }: MemberView): void {
    const live = members.filter(({ status }) => !isGone(status));
    const announced = live.flatMap(({ name, pinnedFormat }) => (pinnedFormat === undefined ? [] : [{ node: name, format: pinnedFormat }]));
    const gone = this.all
      .filter(({ node }) => !live.some(({ name }) => name === node))
      .map((pin) => ({ ...pin, goneAtMs: pin.goneAtMs ?? this.#clock.now() }));
    this.#pins = [...announced, ...gone].sort((a, b) => a.format - b.format);
  }
}
