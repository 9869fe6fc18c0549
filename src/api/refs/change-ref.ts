import { CodedError } from "../../base/index.ts";
import type { NewObject } from "../../git/index.ts";
import type { RefProblem, RefUpdate } from "../../refs/index.ts";
import { HooksRefused, pushRef, RefRefused, type RepositoryWrite } from "../../repository/index.ts";
import { ApiFailure } from "../api-failure.ts";
import { shownText } from "../shapes/text.ts";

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

/** Moves a ref as a push does. Errors: `ApiFailure`, those of `pushRef`. */
export async function changeRef(
  write: RepositoryWrite,
  update: RefUpdate,
  objects: readonly NewObject[],
  signal: AbortSignal,
  options?: Parameters<typeof pushRef>[4],
): Promise<void> {
  await pushRef(write, update, objects, signal, options).catch((error: unknown) => {
    throw explained(error);
  });
}

/** Turns an error of `pushRef` into one that says what to do. */
export function explained(error: unknown): unknown {
  if (error instanceof HooksRefused) return ofHooks(error);
  if (error instanceof RefRefused) {
    const [status, message] = problems[error.problem];
    const { reason } = error.fields;
    return new ApiFailure(status, message, {
      ...(error.problem === "exists" && { code: "already_exists" }),
      details: { ...shownText("ref", error.update.ref), ...(reason ? { reason } : {}) },
    });
  }
  if (!CodedError.is(error, "outcome_unknown")) return error;
  return new ApiFailure(503, "outcome unknown; read the ref before you retry", { code: error.code });
}

function ofHooks({ refusal, update, text }: HooksRefused): ApiFailure {
  const details = { ...shownText("ref", update.ref), reason: text.trim() };
  if (refusal.by === "busy gitlab") return new ApiFailure(429, "GitLab is overloaded; try again in a moment", { details });
  return new ApiFailure(403, "rejected by a hook, as the same push would be", { details });
}
