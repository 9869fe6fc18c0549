import type { Backup } from "../backup/backup.ts";

export interface CheckOptions {
  /** Whether to read each stored file of the newest generation in full. */
  readonly content: boolean;
  readonly repair: boolean;
  /** From where a repair takes what no node has. Only with `repair`. */
  readonly backup?: Backup | undefined;
}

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

export function copiedFromBackup(damage: string): Findings {
  return { problems: [], repairs: [`${damage}: copied from the backup`] };
}

/** Follows the description of damage that a backup did not repair. */
export const notInBackup = ", and the backup has no intact copy";

/** The remedy for damage of which a backup may have an intact copy. */
export const repairFromBackup = "repair it with gitaly repo fsck --repair --from BACKUP";

/** All findings in order. */
export function mergeFindings(all: readonly Findings[]): Findings {
  return { problems: all.flatMap(({ problems }) => problems), repairs: all.flatMap(({ repairs }) => repairs) };
}
