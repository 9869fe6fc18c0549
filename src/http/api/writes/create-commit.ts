import * as z from "zod";
import { type ByteString, trimTrailing } from "../../../base/index.ts";
import { commitFiles, NewContents } from "../../../operations/write/index.ts";
import { writePolicy } from "../../../policy/admission/index.ts";
import { hasRefs, zeroOid } from "../../../refs/index.ts";
import { openForWrite, type RepositoryVersion } from "../../../repository/index.ts";
import { ApiError } from "../api-error.ts";
import { operation } from "../operation.ts";
import { resolveCommitId } from "../reads/open.ts";
import { toApiError } from "../refs/change-ref.ts";
import { checkNewName } from "../refs/ref-kind.ts";
import { maxItems } from "../request-body.ts";
import { authorSchema, maxMessageBytes, toSignature } from "../schemas/commit.ts";
import { textInputBytes, textInputSchema, textOrBase64 } from "../schemas/text.ts";
import { fileChangeSchema, fileChanges, toFileApiError } from "./file-changes.ts";
import { checkParent, newCommitResponse, newCommitSchema } from "./new-commit.ts";

const parentDoc =
  "The expected parent: any revision. If the branch is at another commit, the request fails with 409. A new branch starts here. Default: the branch head.";

const bodySchema = z.strictObject({
  ...textInputSchema("branch", "The target branch, without `refs/heads/`.", 4096),
  parent: z.string().max(4096).optional().describe(parentDoc),
  ...textInputSchema("message", "The commit message.", maxMessageBytes),
  author: authorSchema,
  committer: authorSchema.optional().describe("Default: the author, now."),
  changes: z.array(fileChangeSchema).max(maxItems).describe("The changes, applied as one commit."),
});

/** Commits file changes. */
export const createCommit = operation({
  id: "createCommit",
  policy: writePolicy("OperationService/UserCommitFiles"),
  method: "POST",
  pathTemplate: "/commits",
  summary: "Change files in a commit",
  description: "It is as durable as a push, and the same hooks run. The request body is limited to 16 MiB.",
  body: textOrBase64(bodySchema, ["branch", "message"]),
  responses: { 201: { meaning: "The commit was added to the branch.", schema: newCommitSchema, headers: ["Location"] } },
  serve: async (request, deps) => {
    const { body, signal } = request;
    const { author, committer = { name: author.name, email: author.email } } = body;
    await using write = await openForWrite(deps, request.repository, request);
    const branch = textInputBytes(body, "branch") ?? "";
    const ref = `refs/heads/${branch}`;
    if (!write.base.refs.get(ref)) checkNewName(write.base, branch);
    const start = await resolveParent(write.base, ref, body.parent, signal);
    await using contents = new NewContents(write);
    const commit = {
      ref,
      ...start,
      memory: request.memory,
      changes: await fileChanges(body.changes, contents),
      conversion: { contents, lfs: deps.lfs(), repository: request.repository },
      author: toSignature(author, deps.clock),
      committer: toSignature(committer, deps.clock),
      message: Buffer.from(`${trimTrailing(textInputBytes(body, "message") ?? "", "\n")}\n`, "latin1"),
    };
    const id = await commitFiles(write, { ...commit, origin: "api" }, signal).catch((error: unknown) => {
      throw toFileApiError(toApiError(error));
    });
    return newCommitResponse(request, deps, branch, id, 201);
  },
});

/** The parent of the new commit, and the expected old id of its branch. Errors: `ApiError`. */
async function resolveParent(base: RepositoryVersion, ref: ByteString, requestedParent: string | undefined, signal: AbortSignal) {
  const parent = requestedParent === undefined ? undefined : await resolveCommitId(base, requestedParent, signal);
  const tip = base.refs.get(ref);
  if (tip) {
    checkParent(tip, parent);
    return { parent: tip.oid, oldOid: tip.oid };
  }
  if (parent === undefined && hasRefs(base.refs, "refs/heads/"))
    throw new ApiError(404, "there is no such branch; `parent` says where a new one starts");
  return { parent, oldOid: zeroOid(base.objectFormat) };
}
