import { type ByteString, CodedError, nextSlice, Slices } from "../../../base/index.ts";
import { isProtected, maxProtectedBranches, type RefView } from "../../../refs/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkEnforced } from "./check-enforced.ts";

/** SetProtection: changes which branches cannot be rewound or deleted. */
export function setProtection(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "view">) {
  return async (request: RequestOf<"SetProtection">, call: CallContext): Promise<ResponseOf<"SetProtection">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const change = { protect: patternsOf(request.protect), unprotect: patternsOf(request.unprotect) };
    if (change.protect.length > 0) checkEnforced(deps.view(), "branch protection");
    await deps.repositories().setProtection(name, change, call.signal, call.caller);
    await using version = await deps.repositories().open(name, call.signal);
    const unmatched: ByteString[] = [];
    for (const pattern of change.protect) if (!(await matchesAny(pattern, version.refs))) unmatched.push(pattern);
    await new CallerConsistency(deps, call).changed(name);
    return { protectedBranches: version.protectedBranches.map(toBytes), unmatched: unmatched.map(toBytes) };
  };
}

function patternsOf(field: readonly Buffer[]): readonly ByteString[] {
  if (field.length > maxProtectedBranches) throw new CodedError("invalid_argument", `a request may have ${maxProtectedBranches} patterns`);
  return field.map((pattern) => pattern.toString("latin1"));
}

async function matchesAny(pattern: ByteString, refs: RefView): Promise<boolean> {
  const [prefix = ""] = pattern.split("*", 1);
  const slices = new Slices();
  for (const { name } of refs.withPrefix(prefix)) {
    if (isProtected([pattern], name)) return true;
    if (slices.isOver()) await nextSlice();
  }
  return false;
}

function toBytes(pattern: ByteString): Buffer {
  return Buffer.from(pattern, "latin1");
}
