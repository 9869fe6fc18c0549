export interface RingSettings {
  readonly replicas: number;
  readonly hashSeed: bigint;
}

/**
 * The ring settings that are decided for a node. A node that has not reached its cluster yet may lack some, and uses defaults until then.
 */
export interface DecidedRing {
  readonly replicas?: number | undefined;
  readonly hashSeed?: bigint | undefined;
}

/** The ring of a new cluster if nothing is configured. */
export const defaultRing: RingSettings = { replicas: 1, hashSeed: 0n };

/** Each setting from the first source that has it. */
export function firstDecided(...sources: readonly (DecidedRing | undefined)[]): DecidedRing {
  return {
    replicas: sources.find((source) => source?.replicas !== undefined)?.replicas,
    hashSeed: sources.find((source) => source?.hashSeed !== undefined)?.hashSeed,
  };
}

export function withDefaults({ replicas = defaultRing.replicas, hashSeed = defaultRing.hashSeed }: DecidedRing): RingSettings {
  return { replicas, hashSeed };
}

export function isDecided({ replicas, hashSeed }: DecidedRing): boolean {
  return replicas !== undefined && hashSeed !== undefined;
}
