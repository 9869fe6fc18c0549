import { type ByteString, CodedError, displayText } from "../../../base/index.ts";
import { type NewObject, type ObjectInfo, objectIdOf } from "../../../git/index.ts";
import { readMailmap, splitRevisionPath } from "../../../operations/read/index.ts";
import type { Tag } from "../../../proto/gen/gitaly/Tag.ts";
import { checkRevision, isRefName, zeroOid } from "../../../refs/index.ts";
import { pushRef, RefRefused, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { parseCommit } from "../commit/parse-commit.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { findStart } from "./find-start.ts";
import { toRefusalError } from "./refusal-error.ts";
import { signatureOf } from "./signature.ts";

type Deps = Pick<ServicesDeps, "repositories" | "clock" | "storageNames">;

const type = "gitaly.UserCreateTagError";
const refusalFormat = {
  type,
  gitlab: "reference update denied by access checks: ",
  hook: "reference update denied by custom hooks: ",
  ref: "reference update failed: ",
  hasUpdate: true,
};
/** Tag messages in responses are truncated to this size. */
const maxMessageBytes = 10 * 1024;

/** UserCreateTag: creates a tag at any object. The tag is annotated if there is a message. */
export function userCreateTag(deps: Deps) {
  return async (request: RequestOf<"UserCreateTag">, call: CallContext): Promise<ResponseOf<"UserCreateTag">> => {
    const { user, message } = request;
    const { signal } = call;
    check(request);
    if (!user) throw new CodedError("invalid_argument", "empty user");
    const name = targetRepository(request.repository, deps.storageNames);
    const { name: person, email, date } = signatureOf(user, request.timestamp, deps.clock);
    const tagger = `${person} <${email}> ${date}`;
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, request.repository, user));
    const { base } = write;
    const tagName = request.tagName.toString("latin1");
    const target = await findStart(request.targetRevision.toString("latin1"), (revision) => describe(base, revision, signal));
    const peeled = target.type === "tag" ? await findStart(`${target.oid}^{}`, (oid) => base.describeObject(oid, {}, signal)) : target;
    const tag = hasText(message) ? tagObject(tagName, target, tagger, message) : undefined;
    const update = {
      ref: `refs/tags/${tagName}`,
      oldOid: zeroOid(base.objectFormat),
      newOid: tag ? objectIdOf(tag, base.objectFormat) : peeled.oid,
    };
    if (tag && !isRefName(update.ref)) throw badTag(update.ref);
    checkTagAbsent(base, update.ref);
    await pushRef(write, update, tag ? [tag] : [], signal).catch((error: unknown) => {
      throw error instanceof RefRefused && error.problem === "bad object"
        ? badTag(update.ref)
        : toRefusalError(error, refusalFormat, user.glId);
    });
    await new CallerConsistency(deps, call).changed(name);
    const annotation = tag && { message: message.subarray(0, maxMessageBytes), messageSize: String(message.length) };
    return { tag: { name: request.tagName, id: update.newOid, ...annotation, ...(await targetCommit(base, peeled, signal)) } };
  };
}

function check({ tagName, user, targetRevision, message }: RequestOf<"UserCreateTag">): void {
  if (tagName.length === 0) throw new CodedError("invalid_argument", "empty tag name");
  try {
    checkRevision(tagName.toString("latin1"));
  } catch (error) {
    if (!CodedError.is(error, "invalid_argument")) throw error;
    throw new CodedError("invalid_argument", `invalid tag name: ${error.message}`);
  }
  if (!user) throw new CodedError("invalid_argument", "empty user");
  if (targetRevision.length === 0) throw new CodedError("invalid_argument", "empty target revision");
  if (message.includes(0)) throw new CodedError("invalid_argument", "tag message contains NUL byte");
}

function hasText(message: Buffer): boolean {
  return /[^\t\n\f\r ]/.test(message.toString("latin1"));
}

async function describe(base: RepositoryVersion, text: ByteString, signal: AbortSignal): Promise<ObjectInfo | undefined> {
  const { revision, path } = splitRevisionPath(text);
  if (path === undefined) return await base.describeObject(revision, {}, signal);
  return await base.describeObject(revision, path === "" ? { as: "tree" } : { path }, signal);
}

function tagObject(tagName: ByteString, target: ObjectInfo, tagger: ByteString, message: Buffer): NewObject {
  const headers = `object ${target.oid}\ntype ${target.type}\ntag ${tagName}\ntagger ${tagger}\n\n`;
  return { type: "tag", content: Buffer.concat([Buffer.from(headers, "latin1"), message]) };
}

function badTag(ref: ByteString): CodedError {
  return new CodedError("not_found", `Gitlab::Git::CommitError: Could not update ${displayText(ref)}. Please refresh and try again.`);
}

function checkTagAbsent({ refs }: RepositoryVersion, ref: ByteString): void {
  const existing = refs.get(ref);
  if (!existing) return;
  const referenceExists = { referenceName: Buffer.from(ref, "latin1"), oid: existing.oid };
  throw new DetailedError("already_exists", "tag reference exists already", { type, message: { referenceExists } });
}

async function targetCommit(base: RepositoryVersion, { oid, type }: ObjectInfo, signal: AbortSignal): Promise<Pick<Tag, "targetCommit">> {
  const commit = type === "commit" ? await base.readObject(oid, {}, signal) : undefined;
  return commit ? { targetCommit: parseCommit(oid, commit.content, { mailmap: await readMailmap(base, signal) }) } : {};
}
