import { CodedError } from "../../../base/index.ts";

/** Returns the id of an LFS object. Errors: `invalid_argument`. */
export function checkLfsOid(oid: string): string {
  if (!/^[0-9a-f]{64}$/.test(oid)) throw new CodedError("invalid_argument", "the oid of an LFS object must be a SHA-256 in lowercase hex");
  return oid;
}
