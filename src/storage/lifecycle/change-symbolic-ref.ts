import { type ByteString, randomHex } from "../../base/index.ts";
import { planSymbolicRef, type RefEntry, type RefStack, zeroOid } from "../../refs/index.ts";
import { storeRefs } from "../artifacts/store-refs.ts";
import { type ChangeDeps, changeRepository } from "../commit/change-repository.ts";
import type { Generation } from "../records/generation.ts";
import { idByteCount } from "../records/keys.ts";
import type { Content } from "../records/successor.ts";
import type { ForkOptions } from "./fork.ts";

/** Points a symbolic ref at `target`; without a target, removes it. Errors: those of `planSymbolicRef`. */
export async function changeSymbolicRef(
  path: string,
  { ref, target }: { readonly ref: ByteString; readonly target: ByteString | undefined },
  options: ForkOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation> {
  const change = async (base: Generation, limited: AbortSignal): Promise<Partial<Content> | undefined> => {
    using held = await deps.refTables.hold(base, limited);
    const refs = held.stack;
    const plan = planSymbolicRef({ ...base, refs }, ref, target);
    if (!plan) return undefined;
    const { symbolicRefs, head, replaced } = plan;
    return { symbolicRefs, head, ...(replaced ? await storeRefsWithout(replaced, base, refs, options, deps, limited) : {}) };
  };
  return (await changeRepository({ path, kind: "set symbolic ref", change }, options, deps, signal)).generation;
}

async function storeRefsWithout(
  { name, oid }: RefEntry,
  base: Generation,
  refs: RefStack,
  { inlineRefTableBytes }: ForkOptions,
  { refTables, random }: ChangeDeps,
  signal: AbortSignal,
): Promise<Pick<Content, "refTables" | "inlineRefTable">> {
  const scope = { ...base, txid: randomHex(random, idByteCount) };
  const remaining = refs.update([{ ref: name, oldOid: oid, newOid: zeroOid(base.objectFormat) }]);
  return await storeRefs(base, remaining, inlineRefTableBytes, (merge) => refTables.upload(scope, merge, signal), signal);
}
