import { type Clock, systemClock, systemRandom } from "../../../src/base/index.ts";
import { RepositoryTokens, type TokenRevocations } from "../../../src/policy/auth/index.ts";

/** Tokens whose revocations are in memory. `areEnforced` is false while a cluster has an older node. */
export function repositoryTokens(keys: readonly string[], clock: Clock = systemClock, areEnforced = true): RepositoryTokens {
  const revoked = new Set<string>();
  const revocations: TokenRevocations = {
    areEnforced,
    has: (digest) => revoked.has(digest),
    add: async (digest) => void revoked.add(digest),
  };
  return new RepositoryTokens(keys, { clock, random: systemRandom, revocations: () => revocations });
}
