import { CodedError } from "../../../base/index.ts";
import type { NewObject } from "../../../git/index.ts";
import type { RefProblem, RefUpdate } from "../../../refs/index.ts";
import { HooksRefused, pushRef, RefRefused, type RepositoryWrite } from "../../../repository/index.ts";
import { ApiError } from "../api-error.ts";
import { formatText } from "../schemas/text.ts";

const problems: Readonly<Record<RefProblem, readonly [status: number, message: string]>> = {
  exists: [409, "this ref already exists; use PATCH to move it"],
  elsewhere: [409, "the ref is not at the expected id; read it again before you retry"],
  locked: [409, "the ref is being updated concurrently; try again"],
  "name conflict": [409, "the name conflicts with an existing ref, as a/b does with a; choose another name"],
  "bad name": [400, "git does not allow this name; `git check-ref-format` has the rules"],
  "missing object": [400, "the repository is missing objects of this history"],
  "no commit": [400, "a branch must point to a commit"],
  "bad object": [400, "a new object fails git's fsck"],
  other: [409, "the ref cannot be updated"],
};

/** Updates a ref as a push does. Errors: `ApiError`, those of `pushRef`. */
export async function changeRef(
  write: RepositoryWrite,
  update: RefUpdate,
  objects: readonly NewObject[],
  signal: AbortSignal,
  options?: Parameters<typeof pushRef>[4],
): Promise<void> {
  await pushRef(write, update, objects, signal, { ...options, origin: "api" }).catch((error: unknown) => {
    throw toApiError(error);
  });
}

/** Converts an error of `pushRef` to an `ApiError` that says what to do. Unknown errors are returned unchanged. */
export function toApiError(error: unknown): unknown {
  if (error instanceof HooksRefused) return hookRejectionError(error);
  if (error instanceof RefRefused) {
    const [status, message] = problems[error.problem];
    const { reason } = error.fields;
    return new ApiError(status, message, {
      ...(error.problem === "exists" && { code: "already_exists" }),
      details: { ...formatText("ref", error.update.ref), ...(reason ? { reason } : {}) },
    });
  }
  if (!CodedError.is(error, "outcome_unknown")) return error;
  return new ApiError(503, "outcome unknown; read the ref before you retry", { code: error.code });
}

function hookRejectionError({ refusal, update, text }: HooksRefused): ApiError {
  const details = { ...formatText("ref", update.ref), reason: text.trim() };
  if (refusal.by === "busy gitlab") return new ApiError(429, "GitLab is overloaded; try again in a moment", { details });
  return new ApiError(403, "rejected by a hook, as the same push would be", { details });
}
