import { parseCertificates } from "./certificate-files.ts";

const dayMs = 24 * 3_600_000;

/** The expiry of a certificate chain. */
export interface CertificateExpiry {
  readonly expiresAtMs: number;
  /** Whether renewal is due: two weeks before expiry, or a quarter of the validity period if that is less. */
  readonly expiresSoon: boolean;
  /** For display, for example `expires on 2027-01-31, in 12 days`. */
  readonly text: string;
}

/** Returns the earliest expiry among the certificates in a PEM bundle. */
export function certificateExpiry(text: string, nowMs: number): CertificateExpiry {
  const times = parseCertificates(text).map(({ validFrom, validTo }) => ({ fromMs: Date.parse(validFrom), endsMs: Date.parse(validTo) }));
  const { fromMs, endsMs } = times.reduce((earliest, next) => (next.endsMs < earliest.endsMs ? next : earliest));
  const remainingMs = endsMs - nowMs;
  const days = Math.floor(remainingMs / dayMs);
  const date = new Date(endsMs).toISOString().slice(0, 10);
  return {
    expiresAtMs: endsMs,
    expiresSoon: remainingMs < Math.min(14 * dayMs, (endsMs - fromMs) / 4),
    text: remainingMs <= 0 ? `expired on ${date}` : `expires on ${date}, in ${days === 1 ? "1 day" : `${days} days`}`,
  };
}
