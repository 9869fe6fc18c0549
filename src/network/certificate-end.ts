import { parseCertificates } from "./certificate-files.ts";

const dayMs = 24 * 3_600_000;

/** Until when a certificate and those after it can be used. */
export interface CertificateEnd {
  readonly endsMs: number;
  /** Whether it is time for a new certificate: two weeks before the end, or a quarter of the time that it is valid, if that is less. */
  readonly soon: boolean;
  /** For people, for example `ends on 2027-01-31, in 12 days`. */
  readonly text: string;
}

/** Finds out when the first of the certificates in a text in PEM ends. */
export function certificateEnd(text: string, nowMs: number): CertificateEnd {
  const times = parseCertificates(text).map(({ validFrom, validTo }) => ({ fromMs: Date.parse(validFrom), endsMs: Date.parse(validTo) }));
  const { fromMs, endsMs } = times.reduce((earliest, next) => (next.endsMs < earliest.endsMs ? next : earliest));
  const leftMs = endsMs - nowMs;
  const days = Math.floor(leftMs / dayMs);
  const date = new Date(endsMs).toISOString().slice(0, 10);
  return {
    endsMs,
    soon: leftMs < Math.min(14 * dayMs, (endsMs - fromMs) / 4),
    text: leftMs <= 0 ? `expired on ${date}` : `expires on ${date}, in ${days === 1 ? "1 day" : `${days} days`}`,
  };
}
