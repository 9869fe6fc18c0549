import { z } from "zod";
import { type ByteString, withoutEnd } from "../../base/index.ts";
import { commitFiles, NewContents } from "../../edits/index.ts";
import { writePolicy } from "../../policy/index.ts";
import { zeroOid } from "../../refs/index.ts";
import { openForWrite, type RepositoryVersion } from "../../repository/index.ts";
import { ApiFailure } from "../api-failure.ts";
import { operation } from "../operation.ts";
import { commitNamed } from "../reads/open.ts";
import { explained } from "../refs/change-ref.ts";
import { maxItems } from "../request-body.ts";
import { authorShape, signatureBy } from "../shapes/author.ts";
import { maxMessageBytes } from "../shapes/commit.ts";
import { givenBytes, givenText, oneForm } from "../shapes/text.ts";
import { explainedFile, fileChangeShape, fileChanges } from "./file-changes.ts";
import { checkParent, newCommit, newCommitShape } from "./new-commit.ts";

const parentDoc =
  "The expected parent: any revision. If the branch is at another commit, the request fails with 409. A new branch starts here. Default: the branch head.";

const request = z.strictObject({
  ...givenText("branch", "The target branch, without `refs/heads/`.", 4096),
  parent: z.string().max(4096).optional().describe(parentDoc),
  ...givenText("message", "The commit message.", maxMessageBytes),
  author: authorShape,
  committer: authorShape.optional().describe("Default: the author, now."),
  changes: z.array(fileChangeShape).max(maxItems).describe("The changes, applied as one commit."),
});

/** Commits changes of files. */
export const createCommit = operation({
  id: "createCommit",
  policy: writePolicy("OperationService/UserCommitFiles"),
  method: "POST",
  address: "/commits",
  summary: "Change files in a commit",
  description: "It is as durable as a push, and the same hooks run. The request body is limited to 16 MiB.",
  body: oneForm(request, ["branch", "message"]),
  answers: { 201: { meaning: "The commit was added to the branch.", schema: newCommitShape, headers: ["Location"] } },
  serve: async (request, deps) => {
    const { body, signal } = request;
    const { author, committer = { name: author.name, email: author.email } } = body;
    await using write = await openForWrite(deps, request.repository, request);
    const branch = givenBytes(body, "branch") ?? "";
    const ref = `refs/heads/${branch}`;
    const start = await startOf(write.base, ref, body.parent, signal);
    await using contents = new NewContents(write);
    const commit = {
      ref,
      ...start,
      memory: request.memory,
      changes: await fileChanges(body.changes, contents),
      author: signatureBy(author, deps.clock),
      committer: signatureBy(committer, deps.clock),
      message: Buffer.from(`${withoutEnd(givenBytes(body, "message") ?? "", "\n")}\n`, "latin1"),
    };
    const id = await commitFiles(write, commit, signal).catch((error: unknown) => {
      throw explainedFile(explained(error));
    });
    return newCommit(request, deps, branch, id, 201);
  },
});

/** What a commit builds on, and the value that its branch must have. Errors: `ApiFailure`. */
async function startOf(base: RepositoryVersion, ref: ByteString, given: string | undefined, signal: AbortSignal) {
  const parent = given === undefined ? undefined : await commitNamed(base, given, signal);
  const tip = base.refs.get(ref);
  if (tip) {
    checkParent(tip, parent);
    return { parent: tip.oid, oldOid: tip.oid };
  }
  const [anyBranch] = base.refs.withPrefix("refs/heads/");
  if (parent === undefined && anyBranch) throw new ApiFailure(404, "there is no such branch; `parent` says where a new one starts");
  return { parent, oldOid: zeroOid(base.objectFormat) };
}
