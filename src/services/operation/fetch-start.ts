import { type ByteString, CodedError } from "../../base/index.ts";
import type { Draft } from "../../edits/index.ts";
import type { Repository__Output } from "../../proto/gen/gitaly/Repository.ts";
import type { CallContext } from "../../rpc/index.ts";
import { localStart, openStart, type StartDeps } from "./start-repository.ts";

/** Where a call looks for the commit that it starts from. */
interface Start {
  /** The repository that the request names for this, if it names one. Otherwise the draft's own has the commit. */
  readonly repository: Repository__Output | null;
  /** A branch, or else any revision. */
  readonly name: ByteString;
}

/**
 * Finds the commit that a call starts from, and adds it with its history to the draft if another repository has it. Errors: `invalid_argument`
 * (with `isUnknownStart` if there is no such commit), `repository_not_found`, those of `Draft.fetch` and of the other server.
 */
export async function fetchStart(deps: StartDeps, draft: Draft, { repository, name }: Start, call: CallContext): Promise<string> {
  await using other = repository ? await openStart(deps, repository, call) : undefined;
  const start = other ?? localStart(draft.base, call.signal);
  const oid = (await start.branch(name)) ?? (await start.findCommit(name));
  if (oid === undefined) throw new CodedError("invalid_argument", "resolve start ref: reference not found", { isUnknownStart: true });
  await other?.fetch(oid, draft);
  return oid;
}
