/** A third of what S3 tolerates in a signature. */
const toleratedMs = 5 * 60_000;

/** The cause and remedy if the store's clock is `offsetMs` ahead of this machine's; undefined if the difference is harmless. */
export function describeClockSkew(offsetMs: number): string | undefined {
  if (Math.abs(offsetMs) < toleratedMs) return undefined;
  const minutes = Math.round(Math.abs(offsetMs) / 60_000);
  return `this machine's clock is ${minutes} minutes ${offsetMs > 0 ? "behind" : "ahead of"} the object store's; synchronize both with NTP`;
}
