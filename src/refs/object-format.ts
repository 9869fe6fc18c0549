/** The hash algorithm of a repository's object ids. */
export type ObjectFormat = "sha1" | "sha256";

/** The number of hex digits in an object id. */
export function oidLength(format: ObjectFormat): number {
  return format === "sha1" ? 40 : 64;
}

/** The all-zero id, which means "no object". */
export function zeroOid(format: ObjectFormat): string {
  return "0".repeat(oidLength(format));
}

/** Whether `oid` is the all-zero id, in either format. */
export function isZeroOid(oid: string): boolean {
  return oid[0] === "0" && /^0+$/.test(oid);
}
