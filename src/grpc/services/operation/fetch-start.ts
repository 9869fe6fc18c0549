import { type ByteString, CodedError, type RepositoryName } from "../../../base/index.ts";
import type { Draft } from "../../../operations/write/index.ts";
import type { Repository__Output } from "../../../proto/gen/gitaly/Repository.ts";
import type { CallContext } from "../../server/index.ts";
import { localRevisions, openStart, type StartDeps } from "./start-repository.ts";

/** Where an RPC looks up its start commit. */
interface Start {
  /** The request's start repository, if any. Otherwise the draft's repository has the commit. */
  readonly repository: Repository__Output | null;
  /** A branch, or else any revision. */
  readonly name: ByteString;
  /** The draft's repository. */
  readonly target: RepositoryName;
}

/**
 * Resolves an RPC's start commit, and fetches it with its history into the draft if it is in another repository. Errors: `invalid_argument`
 * (with `isUnknownStart` if there is no such commit), `repository_not_found`, those of `Draft.fetch` and of the other server.
 */
export async function fetchStart(deps: StartDeps, draft: Draft, { repository, name, target }: Start, call: CallContext): Promise<string> {
  await using other = repository ? await openStart(deps, repository, target, call) : undefined;
  const start = other ?? localRevisions(draft.base, call.signal);
  const oid = (await start.branch(name)) ?? (await start.findCommit(name));
  if (oid === undefined) throw new CodedError("invalid_argument", "resolve start ref: reference not found", { isUnknownStart: true });
  await other?.fetch(oid, draft);
  return oid;
}
