import { CodedError } from "../../../base/index.ts";
import type { RepositoryChange } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { MoveChecks, type MoveChecksDeps } from "./move-checks.ts";

const defaultLimit = 20;
const maxLimit = 1000;
const pageSize = 20;

type ChangeMessage = NonNullable<ResponseOf<"ListGenerations">["changes"]>[number];

/** ListGenerations: sends the changes of a repository in pages, the newest first. */
export function listGenerations(deps: MoveChecksDeps & Pick<ServicesDeps, "storageNames">) {
  return async function* (request: RequestOf<"ListGenerations">, call: CallContext): AsyncGenerator<ResponseOf<"ListGenerations">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const limit = request.limit || defaultLimit;
    if (limit > maxLimit) throw new CodedError("invalid_argument", `limit must be at most ${maxLimit}`, { limit });
    const generations = generationsOf(deps);
    await using moves = request.withMoves ? new MoveChecks(name, deps, call.signal) : undefined;
    let from = Number(request.from) || undefined;
    for (let remaining = limit; remaining > 0; remaining -= pageSize) {
      const wanted = Math.min(remaining, pageSize);
      const changes = await generations.history(name, from, wanted, call.signal);
      const messages: ChangeMessage[] = [];
      for (const change of changes) messages.push(await changeMessage(change, moves));
      yield { changes: messages };
      const last = changes.at(-1);
      if (changes.length < wanted || !last || last.generation === 1) return;
      from = last.generation - 1;
    }
  };
}

async function changeMessage(change: RepositoryChange, moves: MoveChecks | undefined): Promise<ChangeMessage> {
  const { generation, kind, actor, node, writtenAtMs, previous = 0, omitsLosses = false } = change;
  const refs: ChangeMessage["refs"] = [];
  for (const { name, oldOid = "", newOid = "" } of change.refs ?? []) {
    const move = oldOid && newOid && (await moves?.check({ name, oldOid, newOid }, generation));
    refs.push({ name: Buffer.from(name, "latin1"), oldOid, newOid, ...(move && { move }) });
  }
  return {
    generation,
    kind,
    actor,
    node,
    writtenAtMs,
    refs,
    collected: change.refs === undefined,
    previousGeneration: previous,
    omitsLosses,
  };
}
