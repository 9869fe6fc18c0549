import { z } from "zod";
import { type ByteString, toByteString, withoutEnd } from "../../base/index.ts";
import { isAncestor } from "../../content/index.ts";
import { type CommitsToMerge, Draft, MergeConflict, mergeCommits } from "../../edits/index.ts";
import { writePolicy } from "../../policy/index.ts";
import { openForWrite } from "../../repository/index.ts";
import { ApiFailure } from "../api-failure.ts";
import { operation } from "../operation.ts";
import { commitNamed } from "../reads/open.ts";
import { changeRef } from "../refs/change-ref.ts";
import { authorShape, signatureBy } from "../shapes/author.ts";
import { maxMessageBytes } from "../shapes/commit.ts";
import { givenBytes, givenText, oneForm, shownText } from "../shapes/text.ts";
import { checkParent, newCommit, newCommitShape } from "./new-commit.ts";

/** So many files with conflicts are named. */
const maxNamedFiles = 1000;

const request = z.strictObject({
  ...givenText("branch", "The target branch, without `refs/heads/`.", 4096),
  source: z.string().max(4096).describe("The source: a branch, or any other revision."),
  parent: z.string().max(4096).optional().describe("The expected head of the target branch: any revision. Default: its current head."),
  ...givenText("message", "Default: that of `git merge`.", maxMessageBytes),
  author: authorShape,
});

/** Merges a branch into another one. */
export const mergeBranch = operation({
  id: "mergeBranch",
  policy: writePolicy("OperationService/UserMergeBranch"),
  method: "POST",
  address: "/merges",
  summary: "Merge a branch into another one",
  description: "On a merge conflict the request fails with 409, and `files` lists the paths.",
  body: oneForm(request, ["branch"], ["message"]),
  answers: {
    200: { meaning: "The branch was already up to date.", schema: newCommitShape, headers: ["Location"] },
    201: { meaning: "A merge commit was created.", schema: newCommitShape, headers: ["Location"] },
  },
  serve: async (request, deps) => {
    const { body, signal } = request;
    await using write = await openForWrite(deps, request.repository, request);
    const { base } = write;
    const branch = givenBytes(body, "branch") ?? "";
    const tip = base.refs.get(`refs/heads/${branch}`);
    if (!tip) throw new ApiFailure(404, "there is no such branch", { details: shownText("branch", branch) });
    if (body.parent !== undefined) checkParent(tip, await commitNamed(base, body.parent, signal));
    const [ours, theirs] = [tip.oid, await commitNamed(base, body.source, signal)];
    await using draft = await Draft.begin(base);
    const author = signatureBy(body.author, deps.clock);
    const text = givenBytes(body, "message") ?? `Merge '${toByteString(body.source)}' into ${branch}`;
    const message = Buffer.from(`${withoutEnd(text, "\n")}\n`, "latin1");
    const id = await merged(draft, { ours, theirs, author, committer: author, message }, signal);
    if (id === undefined) return newCommit(request, deps, branch, ours, 200);
    await changeRef(write, { ref: tip.name, oldOid: ours, newOid: id }, [], signal, await draft.toPush(id, [ours, theirs], signal));
    return newCommit(request, deps, branch, id, 201);
  },
});

/** The id of the merge commit. Undefined if there is nothing to merge. Errors: `ApiFailure`, those of `mergeCommits`. */
async function merged(draft: Draft, merge: CommitsToMerge, signal: AbortSignal): Promise<string | undefined> {
  // Both take a process of git, and in most cases there is something to merge.
  const [known, made] = await Promise.allSettled([
    isAncestor(draft.base, { older: merge.theirs, newer: merge.ours }, signal),
    mergeCommits(draft, merge, signal),
  ]);
  if (known.status === "rejected") throw known.reason;
  if (known.value) return undefined;
  if (made.status === "fulfilled") return made.value;
  if (!(made.reason instanceof MergeConflict)) throw made.reason;
  const files = made.reason.files.slice(0, maxNamedFiles).map((path: ByteString) => shownText("path", path));
  throw new ApiFailure(409, "merge conflict; resolve it in a clone and push the result", { details: { files } });
}
