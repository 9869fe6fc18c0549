import { CodedError } from "../../../base/index.ts";
import type { RepositoryChange } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

const defaultLimit = 20;
const maxLimit = 1000;
const pageSize = 20;

/** ListGenerations: sends the changes of a repository in pages, the newest first. */
export function listGenerations(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListGenerations">, call: CallContext): AsyncGenerator<ResponseOf<"ListGenerations">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const limit = request.limit || defaultLimit;
    if (limit > maxLimit) throw new CodedError("invalid_argument", `limit must be at most ${maxLimit}`, { limit });
    const generations = generationsOf(deps);
    let from = Number(request.from) || undefined;
    for (let remaining = limit; remaining > 0; remaining -= pageSize) {
      const wanted = Math.min(remaining, pageSize);
      const changes = await generations.history(name, from, wanted, call.signal);
      yield { changes: changes.map(changeMessage) };
      const last = changes.at(-1);
      if (changes.length < wanted || !last || last.generation === 1) return;
      from = last.generation - 1;
    }
  };
}

function changeMessage({ generation, kind, actor, node, writtenAtMs, refs }: RepositoryChange) {
  return {
    generation,
    kind,
    actor,
    node,
    writtenAtMs,
    refs: (refs ?? []).map(({ name, oldOid = "", newOid = "" }) => ({ name: Buffer.from(name, "latin1"), oldOid, newOid })),
    collected: refs === undefined,
  };
}
