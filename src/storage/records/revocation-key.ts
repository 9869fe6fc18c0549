import { revokedTokensPrefix } from "./keys.ts";

/** A revocation outlives its token by this much, for nodes whose clock is behind. */
const retentionMs = 7 * 24 * 3_600_000;
const namePattern = /^(\d{1,12})\.([0-9a-f]{64})$/;

/** A revoked token. */
export interface Revocation {
  readonly key: string;
  readonly digest: string;
  readonly expiresAtMs: number;
  /** When the revocation may be deleted. */
  readonly keptUntilMs: number;
}

/** The revocation of the token with this SHA-256 and expiry. */
export function revocationOf(digest: string, expiresAtMs: number): Revocation {
  return { key: `${revokedTokensPrefix}${expiresAtMs / 1000}.${digest}`, digest, expiresAtMs, keptUntilMs: expiresAtMs + retentionMs };
}

/** Undefined for any other key. */
export function parseRevocationKey(key: string): Revocation | undefined {
  if (!key.startsWith(revokedTokensPrefix)) return undefined;
  const [, seconds, digest] = namePattern.exec(key.slice(revokedTokensPrefix.length)) ?? [];
  return digest === undefined ? undefined : { ...revocationOf(digest, Number(seconds) * 1000), key };
}
