/**
 * The record format that each feature needs. A node announces the newest one, and uses a feature only if every member
 * reads its format and no member's pin is lower. A release adds at most one number.
 */
export const formatOf = {
  /** Fields after `trash`, such as expiry and the commit-graph. A reader ignores those that it does not know, and a writer copies them. */
  laterFields: 2,
  /** No record requires this of its readers. */
  change: 3,
  symbolicRefs: 4,
  checksum: 5,
  protection: 6,
  /** Not in records: nodes enforce them. */
  tokenRevocations: 6,
  /** Records name holders, and nodes recall them before each write. */
  leases: 7,
  /** Not in records: nodes leave them. */
  changeMarks: 7,
  /** `Change.outbox`. No record requires this of its readers. */
  outbox: 8,
} as const;

/** The newest record format that this version reads. */
export const newestRecordFormat: number = Math.max(...Object.values(formatOf));

/** A node's `storage.max_record_format`. */
export interface FormatPin {
  readonly node: string;
  readonly format: number;
}

/** Tells an operator where to find a pin. */
export function describePin({ node, format }: FormatPin): string {
  return `storage.max_record_format is ${format} on node ${node}`;
}
