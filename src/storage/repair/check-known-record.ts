import { CodedError } from "../../base/index.ts";
import { newestRecordFormat } from "../records/formats.ts";
import type { Generation } from "../records/generation.ts";
import { encodeGeneration } from "../records/generation-codec.ts";
import { encodeRepositoryPath } from "../records/keys.ts";
import { readStoredSlot, type SlotReadDeps } from "../records/stored-slot.ts";
import { type Findings, noFindings, problem, repairable } from "./findings.ts";
import { rewriteSlot } from "./restore-records.ts";

/**
 * Compares the newest generation that this node knows with its slot, which no read does: only this shows a lost newest record. Then
 * catches up by a listing, which also passes a gap in the chain.
 */
export async function checkKnownRecord(
  path: string,
  { node, repair }: { readonly node: string; readonly repair: boolean },
  deps: SlotReadDeps,
  signal: AbortSignal,
): Promise<Findings> {
  const known = deps.reader.known(path);
  if (!known) return noFindings;
  const findings = await compare(known, node, repair, deps, signal);
  if (findings.problems.length > 0) return findings;
  await deps.reader.newestOfEncoded(encodeRepositoryPath(path), signal).catch((error: unknown) => {
    // The node that coordinates the check reports a damaged newest record.
    if (!CodedError.is(error, "corrupt")) throw error;
  });
  return findings;
}

async function compare(known: Generation, node: string, repair: boolean, deps: SlotReadDeps, signal: AbortSignal): Promise<Findings> {
  const { path, n } = known;
  const slot = await readStoredSlot(path, n, deps, signal);
  if (slot.state === "valid") {
    if (slot.generation.digest === known.digest) return noFindings;
    // The same transaction wrote both, so a record without a checksum has changed since. This node has the only good copy.
    if (slot.generation.txid === known.txid) {
      return problem(
        `generation ${n} has changed in the store since node ${node} read it: restore the generation before it, and push again`,
      );
    }
    if (repair) deps.reader.forget(path);
    const state = repair ? "the node now follows the store" : "run with --repair to make the node follow the store";
    return problem(`the store has another generation ${n} than node ${node} knew, whose changes must be pushed again; ${state}`);
  }
  const next = await readStoredSlot(path, n + 1, deps, signal);
  // The repository was restored or removed past this record.
  if (next.state === "valid" && next.generation.parentDigest !== known.digest) return noFindings;
  const damage = `generation ${n} is ${slot.state} (${slot.key})`;
  const bytes = reencode(known);
  if (!bytes) return next.state === "missing" ? problem(`${damage}: restore the generation before it`) : noFindings;
  return await repairable(`${damage}, and node ${node} has a copy`, repair, async () => {
    await rewriteSlot(slot, bytes, deps, signal);
    return "uploaded";
  });
}

/** The stored bytes of a generation, proven by its digest. They depend on the format that its writer was allowed to use. */
function reencode({ digest, ...draft }: Generation): Uint8Array | undefined {
  for (let format = 1; format <= newestRecordFormat; format++) {
    const { bytes, generation } = encodeGeneration(draft, format);
    if (generation.digest === digest) return bytes;
  }
  return undefined;
}
