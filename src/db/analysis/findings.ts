import type { Begun, Modes, StatementKind } from "./analysis.ts";

// If a text has several kinds, the last of them in this list counts.
const rank: readonly StatementKind[] = ["empty", "read", "transaction", "session", "ambiguous", "write"];

/** Collects the analysis of a text while its statements are visited. */
export class Findings {
  kind: StatementKind = "empty";
  leavesState = false;
  needsReset = false;
  pinnedBy: string | undefined;
  locks = false;
  advancesSequence = false;
  bound = false;
  changesMode = false;
  controlsTransaction = false;
  listens = false;
  begins: Begun | undefined;
  modes: Modes | undefined;
  opens = false;
  ends = false;
  recalls = false;
  resets: string | undefined;
  readonly reasons = new Set<string>();
  readonly insertsInto = new Set<string>();
  readonly pureFunctions: ReadonlySet<string>;

  constructor(pureFunctions: ReadonlySet<string>) {
    this.pureFunctions = pureFunctions;
  }

  add(kind: StatementKind, reason?: string): void {
    if (rank.indexOf(kind) > rank.indexOf(this.kind)) this.kind = kind;
    if (reason !== undefined && this.reasons.size < 16) this.reasons.add(reason);
  }

  /** The text changes the state of its connection. `bound`: only later statements on that connection have a use for the change. */
  leaveState(reason: string, { bound = false } = {}): void {
    this.leavesState = true;
    this.pinnedBy ??= reason;
    this.bound ||= bound;
  }
}
