import { CodedError } from "../../../base/index.ts";
import { Draft, MergeConflict, mergeCommits } from "../../../operations/write/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { findCommit } from "../find-commit.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { signatureOf } from "./signature.ts";

const type = "gitaly.UserSquashError";
const newline = 0x0a;

/** UserSquash: squashes a range of commits into one. The commit is unreachable, so it lasts only until the repository is pruned. */
export function userSquash(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "signer">) {
  return async (request: RequestOf<"UserSquash">, call: CallContext): Promise<ResponseOf<"UserSquash">> => {
    const { signal } = call;
    const name = targetRepository(request.repository, deps.storageNames);
    checkRequired(request, { user: "empty User" });
    checkRequired(request.user, { name: "empty user name", email: "empty user email" });
    checkRequired(request, {
      startSha: "empty StartSha",
      endSha: "empty EndSha",
      commitMessage: "empty CommitMessage",
      author: "empty Author",
    });
    checkRequired(request.author, { name: "empty author name", email: "empty author email" });
    const { user, author, commitMessage } = request;
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, request.repository, user));
    const ours = await resolve(write.base, "start", request.startSha, signal);
    const theirs = await resolve(write.base, "end", request.endSha, signal);
    // Author and committer get the same date.
    const timestamp = request.timestamp ?? { seconds: String(Math.floor(deps.clock.now() / 1000)), nanos: 0 };
    const merge = {
      ours,
      theirs,
      squash: true,
      author: signatureOf(author, timestamp, deps.clock),
      committer: signatureOf(user, timestamp, deps.clock),
      signer: request.sign ? deps.signer : undefined,
      message: commitMessage.at(-1) === newline ? commitMessage : Buffer.concat([commitMessage, Buffer.from("\n")]),
    };
    await using draft = await Draft.begin(write.base);
    const squashSha = await mergeCommits(draft, merge, signal).catch((error: unknown) => {
      throw toSquashError(error, [ours, theirs]);
    });
    await write.keep(draft.pack(squashSha, [ours, theirs], signal), signal);
    await new CallerConsistency(deps, call).changed(name);
    return { squashSha };
  };
}

async function resolve(base: RepositoryVersion, what: "start" | "end", revision: string, signal: AbortSignal): Promise<string> {
  const oid = await findCommit(base, revision, signal);
  if (oid !== undefined) return oid;
  const message = { resolveRevision: { revision: Buffer.from(revision) } };
  throw new DetailedError("invalid_argument", `resolving ${what} revision: reference not found`, { type, message });
}

function toSquashError(error: unknown, conflictingCommitIds: string[]): unknown {
  if (CodedError.is(error, "git_failed")) return new CodedError("internal", "squashing commits: git could not merge them", error.fields);
  if (!(error instanceof MergeConflict)) return error;
  const message = { rebaseConflict: { conflictingFiles: error.files.map((file) => Buffer.from(file, "latin1")), conflictingCommitIds } };
  return new DetailedError("failed_precondition", `squashing commits: ${error.message}`, { type, message }, error.fields);
}
