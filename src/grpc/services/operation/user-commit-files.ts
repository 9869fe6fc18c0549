import { CodedError, displayText, trimBytes } from "../../../base/index.ts";
import { AttributeRefused, commitFiles, Draft, type FileProblem, FileRefused, NewContents } from "../../../operations/write/index.ts";
import type { IndexError } from "../../../proto/gen/gitaly/IndexError.ts";
import type { UserCommitFilesRequestHeader__Output } from "../../../proto/gen/gitaly/UserCommitFilesRequestHeader.ts";
import { isZeroOid } from "../../../refs/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { hasBranches } from "../has-branches.ts";
import { quoted } from "../quoted.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { expectedOldOid } from "./expected-old-oid.ts";
import { readFileChanges } from "./read-file-changes.ts";
import { toRefusalError } from "./refusal-error.ts";
import { signatureOf } from "./signature.ts";
import { startOfCommit } from "./start-of-commit.ts";
import { openStart } from "./start-repository.ts";

type Deps = Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "signer" | "openStorage" | "lfs" | "memory">;
type Header = UserCommitFilesRequestHeader__Output;

const type = "gitaly.UserCommitFilesError";
const refusalFormat = {
  type,
  gitlab: "denied by access checks: update reference: ",
  hook: "denied by custom hooks: update reference: ",
};
/** Problems that `IndexError` has no type for. Only submodules have the last two. */
type OtherProblem = "reserved path" | "no submodule" | "same commit";
/** The type and the text of the error for each other problem. */
const fileProblems: Readonly<Record<Exclude<FileProblem, OtherProblem>, readonly [IndexError["errorType"], string]>> = {
  "empty path": ["ERROR_TYPE_EMPTY_PATH", "You must provide a file path"],
  "invalid path": ["ERROR_TYPE_INVALID_PATH", "invalid path: "],
  "outside the repository": ["ERROR_TYPE_DIRECTORY_TRAVERSAL", "Path cannot include directory traversal"],
  "directory exists": ["ERROR_TYPE_DIRECTORY_EXISTS", "A directory with this name already exists"],
  "file exists": ["ERROR_TYPE_FILE_EXISTS", "A file with this name already exists"],
  "file missing": ["ERROR_TYPE_FILE_NOT_FOUND", "A file with this name doesn't exist"],
};

/** UserCommitFiles: commits file changes to a branch, which is created if needed. */
export function userCommitFiles(deps: Deps) {
  return async (requests: AsyncIterable<RequestOf<"UserCommitFiles">>, call: CallContext): Promise<ResponseOf<"UserCommitFiles">> => {
    const { signal } = call;
    const messages = requests[Symbol.asyncIterator]();
    const first = await messages.next();
    const header = first.done ? null : first.value.header;
    if (!header) throw new CodedError("invalid_argument", "empty UserCommitFilesRequestHeader");
    checkRequired(header, { repository: "repository not set", user: "empty User" });
    checkRequired(header, { commitMessage: "empty CommitMessage", branchName: "empty BranchName" });
    const name = targetRepository(header.repository, deps.storageNames);
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, header.repository, header.user));
    const { base } = write;
    await using start = startsInOtherRepository(header) ? await openStart(deps, header.startRepository, name, call) : undefined;
    const { parent, oldOid: tip, isLocal } = await startOfCommit(header, base, start, signal);
    await using scratch = isLocal ? undefined : await Draft.begin(base);
    const source = scratch && parent !== undefined ? await start?.sourceOf(parent, scratch) : undefined;
    using memory = deps.memory?.reserve();
    await using contents = new NewContents(write, { memory });
    const changes = await readFileChanges(messages, contents, memory);
    const committer = signatureOf(header.user, header.timestamp, deps.clock);
    const author = {
      name: trimBytes(header.commitAuthorName.toString("latin1")) || committer.name,
      email: trimBytes(header.commitAuthorEmail.toString("latin1")) || committer.email,
      date: committer.date,
    };
    const oldOid = (await expectedOldOid(base, header.expectedOldOid, signal, { mayBeZero: true })) ?? tip;
    const ref = `refs/heads/${header.branchName.toString("latin1")}`;
    const signer = header.sign ? deps.signer : undefined;
    const conversion = appliesAttributes(call, header) ? { contents, lfs: deps.lfs(), repository: name } : undefined;
    const commit = { ref, oldOid, parent, source, changes, conversion, author, committer, message: header.commitMessage, signer, memory };
    // `gitaly repo commit` sends this. GitLab sets the default branch itself.
    const origin = call.metadata("gitaly-origin") === "api" ? "api" : "operation";
    const commitId = await commitFiles(write, { ...commit, origin }, signal).catch((error: unknown) => {
      if (error instanceof AttributeRefused) throw new CodedError(error.code, `${quoted(error.path)}: ${error.message}`, error.fields);
      throw error instanceof FileRefused ? toFileError(error) : toRefusalError(error, refusalFormat, header.user.glId);
    });
    await new CallerConsistency(deps, call).changed(name);
    return { branchUpdate: { commitId, repoCreated: !hasBranches(base), branchCreated: isZeroOid(oldOid) } };
  };
}

/** Gitaly stores content as it is sent. With this metadata, which `gitaly repo commit` sends, `.gitattributes` apply. */
function appliesAttributes(call: CallContext, header: Header): boolean {
  const key = "gitaly-apply-attributes";
  if (call.metadata(key) !== "true") return false;
  if (startsInOtherRepository(header)) throw new CodedError("invalid_argument", `${key} cannot be combined with a start repository`);
  return true;
}

function startsInOtherRepository(header: Header): header is Header & { readonly startRepository: NonNullable<Header["startRepository"]> } {
  const { repository, startRepository: start } = header;
  return !!start && (start.storageName !== repository?.storageName || start.relativePath !== repository.relativePath);
}

function toFileError({ code, problem, path, fields }: FileRefused): CodedError {
  if (!(problem in fileProblems)) return new CodedError("internal", `invalid path: '${displayText(path)}'`, fields);
  const [errorType, text] = fileProblems[problem as keyof typeof fileProblems];
  const message = problem === "invalid path" ? `${text}${quoted(path)}` : text;
  return new DetailedError(code, message, { type, message: { indexUpdate: { path: Buffer.from(path, "latin1"), errorType } } }, fields);
}
