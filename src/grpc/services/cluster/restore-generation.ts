import { type ByteString, CodedError, type RepositoryName } from "../../../base/index.ts";
import type { RestorePreview } from "../../../proto/gen/gitaly_gossip/v1/RestorePreview.ts";
import { maxRefNameBytes } from "../../../refs/index.ts";
import type { RestoreResult } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { MoveChecks, type MoveChecksDeps } from "./move-checks.ts";
import { wantedGeneration } from "./restore-repository.ts";

const maxNames = 1000;

/** RestoreGeneration: previews or restores the refs of an earlier generation, or some of them. */
export function restoreGeneration(deps: MoveChecksDeps & Pick<ServicesDeps, "storageNames">) {
  return async (request: RequestOf<"RestoreGeneration">, call: CallContext): Promise<ResponseOf<"RestoreGeneration">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const choice = {
      generation: wantedGeneration(request),
      names: refNamesOf(request.refs),
      isDryRun: request.dryRun,
      confirmed: request.confirmedDigest || undefined,
    };
    const { generation, plan } = await generationsOf(deps).restore(name, choice, call.signal, call.caller);
    if (!request.dryRun) await new CallerConsistency(deps, call).changed(name);
    return { generation, preview: await previewMessage(name, plan, deps, call.signal) };
  };
}

/** The names in a request; undefined if it is for all refs. Errors: `invalid_argument`. */
export function refNamesOf(refs: readonly Buffer[]): readonly ByteString[] | undefined {
  if (refs.length > maxNames) throw new CodedError("invalid_argument", `name at most ${maxNames} refs, or restore all`);
  if (refs.some(({ length }) => length === 0 || length > maxRefNameBytes)) {
    throw new CodedError("invalid_argument", `a ref name must have from 1 to ${maxRefNameBytes} bytes`);
  }
  return refs.length === 0 ? undefined : refs.map((ref) => ref.toString("latin1"));
}

/** Adds to a plan how each ref moves, as far as the repository's objects show it. */
export async function previewMessage(
  repository: RepositoryName,
  plan: RestoreResult["plan"],
  deps: MoveChecksDeps,
  signal: AbortSignal,
): Promise<RestorePreview> {
  await using moves = new MoveChecks(repository, deps, signal);
  const bytes = (text: ByteString = "") => Buffer.from(text, "latin1");
  const refs: RestorePreview["refs"] = [];
  for (const { name, before, after } of plan.refs) {
    const [oldOid, newOid] = [before?.oid ?? "", after?.oid ?? ""];
    const move = oldOid && newOid ? await moves.check({ name, oldOid, newOid }) : "REF_MOVE_UNSPECIFIED";
    refs.push({ name: bytes(name), oldOid, newOid, oldTarget: bytes(before?.target), newTarget: bytes(after?.target), move });
  }
  const { counts, createsRepository, isPastDamage, addedProtection, addsHooks, digest } = plan;
  return { refs, ...counts, createsRepository, pastDamage: isPastDamage, addedProtection: addedProtection.map(bytes), addsHooks, digest };
}
