import { createHash } from "node:crypto";
import { type ByteString, CodedError } from "../base/index.ts";
import { oidsByName, type RefSnapshot } from "./ref-table.ts";

/** The SHA-256 of one line `OID NAME` per ref, map by map, in byte order of the names. */
export function digestOfRefs(...maps: readonly ReadonlyMap<ByteString, string>[]): string {
  const hash = createHash("sha256");
  for (const refs of maps) {
    for (const name of [...refs.keys()].sort()) hash.update(`${refs.get(name)} ${name}\n`, "latin1");
  }
  return hash.digest("hex");
}

/** Errors: `failed_precondition` unless the refs that are not symbolic have this digest. */
export async function checkRefsDigest(snapshot: Pick<RefSnapshot, "refs" | "symbolicRefs">, expected: string): Promise<void> {
  const refs = await oidsByName(snapshot.refs);
  for (const name of snapshot.symbolicRefs.keys()) refs.delete(name);
  if (digestOfRefs(refs) !== expected) throw new CodedError("failed_precondition", "the repository's refs have changed");
}
