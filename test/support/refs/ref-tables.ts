import { emptyRefTable, type ObjectFormat, type RefEntry, RefStack } from "../../../src/refs/index.ts";

/** These refs as the refs of a generation. */
export function refTableOf(refs: Iterable<RefEntry>, format: ObjectFormat = "sha1"): RefStack {
  const updates = Array.from(refs, ({ name, oid, peeled }) => ({
    ref: name,
    oldOid: "",
    newOid: oid,
    ...(peeled && { peeledOid: peeled }),
  }));
  return RefStack.of(emptyRefTable(format), format).update(updates);
}
