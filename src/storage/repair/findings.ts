/** What a check found and repaired, one human-readable line each. */
export interface Findings {
  /** Damage that remains. */
  readonly problems: readonly string[];
  readonly repairs: readonly string[];
}

export const noFindings: Findings = { problems: [], repairs: [] };

/** Damage that this check cannot repair. */
export function problem(line: string): Findings {
  return { problems: [line], repairs: [] };
}

/** Repairs `damage` if `repair` is set, and otherwise reports it. `fix` resolves with what it did. */
export async function repairable(damage: string, repair: boolean, fix: () => Promise<string>): Promise<Findings> {
  return repair ? { problems: [], repairs: [`${damage}: ${await fix()}`] } : problem(`${damage}: run with --repair`);
}

/** All findings in order. */
export function mergeFindings(all: readonly Findings[]): Findings {
  return { problems: all.flatMap(({ problems }) => problems), repairs: all.flatMap(({ repairs }) => repairs) };
}
