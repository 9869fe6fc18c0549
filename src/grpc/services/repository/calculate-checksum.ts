import { createHash } from "node:crypto";
import { CodedError, forEachInSlices } from "../../../base/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** As in Gitaly, the pattern is not anchored. */
const checksumRefs = /HEAD|refs\/(?:heads|tags|keep-around|merge-requests|environments|notes)\//;

/** CalculateChecksum: Gitaly's checksum of the refs, the XOR of the SHA-1 digests of `git show-ref --head` lines. */
export function calculateChecksum(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"CalculateChecksum">, call: CallContext): Promise<ResponseOf<"CalculateChecksum">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call).catch((cause: unknown) => {
      // Rails recognizes an invalid repository by DATA_LOSS.
      throw CodedError.is(cause) && "brokenFile" in cause.fields
        ? new CodedError("corrupt", cause.message, cause.fields, { cause })
        : cause;
    });
    let sum = 0n;
    const add = (oid: string, ref: string) => {
      if (checksumRefs.test(ref)) sum ^= BigInt(`0x${createHash("sha1").update(`${oid} ${ref}`, "latin1").digest("hex")}`);
    };
    const head = version.refs.get(version.head);
    if (head) add(head.oid, "HEAD");
    await forEachInSlices(version.refs.withPrefix("refs/"), ({ oid, name: ref }) => add(oid, ref));
    if (sum === 0n) return { checksum: "0".repeat(40) };
    // Gitaly drops leading zero bytes.
    const hex = sum.toString(16);
    return { checksum: hex.length % 2 === 0 ? hex : `0${hex}` };
  };
}
