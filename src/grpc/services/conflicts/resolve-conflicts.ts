import { CodedError, type MemoryReservation, outlineJson, parseJson, toByteString } from "../../../base/index.ts";
import { Draft, type Resolution, resolveConflicts as resolve, UnresolvedConflict } from "../../../operations/write/index.ts";
import { pushRef } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { objectIdProblem } from "../object-id.ts";
import { fetchStart } from "../operation/fetch-start.ts";
import { toRefusalError } from "../operation/refusal-error.ts";
import { signatureOf } from "../operation/signature.ts";
import { quoted } from "../quoted.ts";
import type { ServicesDeps } from "../services-deps.ts";

type Deps = Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "signer" | "openStorage" | "lfs" | "memory">;

const maxJsonBytes = 32 * 1024 * 1024;
/** Each file and each resolved section is a value. */
const maxJsonValues = 100_000;
/** What a part or a value takes in memory beside five copies of its bytes. */
const overheadBytes = 200;

/** ResolveConflicts: merges a branch into another one with the user's conflict resolutions. */
export function resolveConflicts(deps: Deps) {
  return async (requests: AsyncIterable<RequestOf<"ResolveConflicts">>, call: CallContext): Promise<ResponseOf<"ResolveConflicts">> => {
    const { signal } = call;
    const messages = requests[Symbol.asyncIterator]();
    const first = await messages.next();
    const header = first.done ? null : first.value.header;
    if (!header) throw new CodedError("invalid_argument", "empty ResolveConflictsRequestHeader");
    checkRequired(header, { ourCommitOid: "empty OurCommitOid" });
    const name = targetRepository(header.repository, deps.storageNames);
    checkRequired(header, { targetRepository: "empty TargetRepository", theirCommitOid: "empty TheirCommitOid" });
    checkRequired(header, { sourceBranch: "empty SourceBranch", targetBranch: "empty TargetBranch" });
    checkRequired(header, { commitMessage: "empty CommitMessage", user: "empty User" });
    const { user, ourCommitOid: ours, theirCommitOid: theirs, commitMessage: message } = header;
    const committer = signatureOf(user, header.timestamp, deps.clock);
    using memory = deps.memory?.reserve();
    const resolutions = await readResolutions(messages, memory);
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, header.repository, user));
    for (const oid of [ours, theirs]) {
      if (objectIdProblem(oid, write.base.objectFormat) === undefined) continue;
      throw new CodedError("internal", "Rugged::InvalidError: unable to parse OID - contains invalid characters");
    }
    await using draft = await Draft.begin(write.base);
    if (!(await write.base.describeObject(theirs, {}, signal))) {
      const start = { repository: header.targetRepository, name: header.targetBranch.toString("latin1"), target: name };
      await fetchStart(deps, draft, start, call);
    }
    let newOid: string;
    try {
      const signer = header.sign ? deps.signer : undefined;
      newOid = await resolve(draft, { ours, theirs, resolutions, message, author: committer, committer, signer }, signal);
    } catch (error) {
      if (error instanceof UnresolvedConflict) return { resolutionError: error.message };
      throw toGitalyError(error);
    }
    const update = { ref: `refs/heads/${header.sourceBranch.toString("latin1")}`, oldOid: ours, newOid };
    await pushRef(write, update, [], signal, await draft.toPush(newOid, [ours, theirs], signal)).catch((error: unknown) => {
      throw toRefusalError(error, {});
    });
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}

async function readResolutions(
  messages: AsyncIterator<RequestOf<"ResolveConflicts">>,
  memory: MemoryReservation | undefined,
): Promise<readonly Resolution[]> {
  const parts: Buffer[] = [];
  let bytes = 0;
  for (let next = await messages.next(); !next.done; next = await messages.next()) {
    const part = next.value.filesJson ?? Buffer.alloc(0);
    if (part.length === 0) continue;
    bytes += Math.max(part.length, overheadBytes);
    if (bytes > maxJsonBytes)
      throw new CodedError("limit_exceeded", `the resolutions may have at most ${maxJsonBytes} bytes`, { maxJsonBytes });
    memory?.grow(5 * part.length + overheadBytes);
    // A copy, because the part keeps its whole message in memory.
    parts.push(Buffer.from(part));
  }
  const text = Buffer.concat(parts);
  const { values } = await outlineJson(text, maxJsonValues);
  memory?.grow(values * overheadBytes);
  const files = parseJson(text.toString("utf8"));
  if (!Array.isArray(files)) throw new CodedError("invalid_argument", "files_json is no list of resolutions");
  return files.map(resolutionOf);
}

function resolutionOf(file: unknown): Resolution {
  const { new_path: path, content, sections } = (file ?? {}) as Readonly<Record<string, unknown>>;
  if (typeof path !== "string") throw new CodedError("invalid_argument", "a resolution has no new_path");
  if (typeof content === "string" && content !== "") return { path: toByteString(path), content: toByteString(content) };
  if (typeof sections !== "object" || sections === null)
    throw new CodedError("invalid_argument", "missing sections or content for a resolution");
  const choices = new Map<string, "ours" | "theirs">();
  for (const [id, side] of Object.entries(sections)) {
    if (side === "head") choices.set(id, "ours");
    else if (side === "origin") choices.set(id, "theirs");
  }
  return { path: toByteString(path), choices };
}

function toGitalyError(error: unknown): unknown {
  if (!CodedError.is(error)) return error;
  const { code, message, fields } = error;
  if (code === "not_found") return new CodedError("internal", "NoMethodError: undefined method `resolve_lines' for nil:NilClass", fields);
  if (code !== "invalid_argument" && code !== "failed_precondition") return error;
  const text = `resolve: parse conflict for ${quoted(String(fields["path"]))}: ${message}`;
  return new CodedError(code === "invalid_argument" ? code : "internal", text, fields);
}
