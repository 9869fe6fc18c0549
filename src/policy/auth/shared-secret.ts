/**
 * The forms in which peers may know a secret: as it is, and without a BOM and surrounding blanks if it has any. Nobody can tell whether
 * those were meant, so both forms are valid.
 */
export function secretForms(secret: string): readonly [string, ...string[]] {
  const trimmed = secret.trim();
  return trimmed === secret || trimmed === "" ? [secret] : [secret, trimmed];
}
