import * as z from "zod";
import { type ByteString, toByteString, trimTrailing } from "../../../base/index.ts";
import { isAncestor } from "../../../operations/read/index.ts";
import { type CommitsToMerge, Draft, MergeConflict, mergeCommits } from "../../../operations/write/index.ts";
import { writePolicy } from "../../../policy/admission/index.ts";
import { openForWrite } from "../../../repository/index.ts";
import { ApiError } from "../api-error.ts";
import { operation } from "../operation.ts";
import { resolveCommitId } from "../reads/open.ts";
import { changeRef } from "../refs/change-ref.ts";
import { authorSchema, maxMessageBytes, toSignature } from "../schemas/commit.ts";
import { formatText, textInputBytes, textInputSchema, textOrBase64 } from "../schemas/text.ts";
import { checkParent, newCommitResponse, newCommitSchema } from "./new-commit.ts";

/** The maximum number of conflicting files that an error lists. */
const maxListedConflicts = 1000;

const bodySchema = z.strictObject({
  ...textInputSchema("branch", "The target branch, without `refs/heads/`.", 4096),
  source: z.string().max(4096).describe("The source: a branch, or any other revision."),
  parent: z.string().max(4096).optional().describe("The expected head of the target branch: any revision. Default: its current head."),
  ...textInputSchema("message", "Default: that of `git merge`.", maxMessageBytes),
  author: authorSchema,
});

/** Merges a branch into another one. */
export const mergeBranch = operation({
  id: "mergeBranch",
  policy: writePolicy("OperationService/UserMergeBranch"),
  method: "POST",
  pathTemplate: "/merges",
  summary: "Merge a branch into another one",
  description: "On a merge conflict the request fails with 409, and `files` lists the paths.",
  body: textOrBase64(bodySchema, ["branch"], ["message"]),
  responses: {
    200: { meaning: "The branch was already up to date.", schema: newCommitSchema, headers: ["Location"] },
    201: { meaning: "A merge commit was created.", schema: newCommitSchema, headers: ["Location"] },
  },
  serve: async (request, deps) => {
    const { body, signal } = request;
    await using write = await openForWrite(deps, request.repository, request);
    const { base } = write;
    const branch = textInputBytes(body, "branch") ?? "";
    const tip = base.refs.get(`refs/heads/${branch}`);
    if (!tip) throw new ApiError(404, "there is no such branch", { details: formatText("branch", branch) });
    if (body.parent !== undefined) checkParent(tip, await resolveCommitId(base, body.parent, signal));
    const [ours, theirs] = [tip.oid, await resolveCommitId(base, body.source, signal)];
    await using draft = await Draft.begin(base);
    const author = toSignature(body.author, deps.clock);
    const text = textInputBytes(body, "message") ?? `Merge '${toByteString(body.source)}' into ${branch}`;
    const message = Buffer.from(`${trimTrailing(text, "\n")}\n`, "latin1");
    const id = await createMergeCommit(draft, { ours, theirs, author, committer: author, message, attributeSource: "ours" }, signal);
    if (id === undefined) return newCommitResponse(request, deps, branch, ours, 200);
    await changeRef(write, { ref: tip.name, oldOid: ours, newOid: id }, [], signal, await draft.toPush(id, [ours, theirs], signal));
    return newCommitResponse(request, deps, branch, id, 201);
  },
});

/** The id of the merge commit. Undefined if there is nothing to merge. Errors: `ApiError`, those of `mergeCommits`. */
async function createMergeCommit(draft: Draft, merge: CommitsToMerge, signal: AbortSignal): Promise<string | undefined> {
  // Run concurrently: each spawns git, and there is usually something to merge.
  const [alreadyMerged, mergeResult] = await Promise.allSettled([
    isAncestor(draft.base, { older: merge.theirs, newer: merge.ours }, signal),
    mergeCommits(draft, merge, signal),
  ]);
  if (alreadyMerged.status === "rejected") throw alreadyMerged.reason;
  if (alreadyMerged.value) return undefined;
  if (mergeResult.status === "fulfilled") return mergeResult.value;
  if (!(mergeResult.reason instanceof MergeConflict)) throw mergeResult.reason;
  const files = mergeResult.reason.files.slice(0, maxListedConflicts).map((path: ByteString) => formatText("path", path));
  throw new ApiError(409, "merge conflict; resolve it in a clone and push the result", { details: { files } });
}
