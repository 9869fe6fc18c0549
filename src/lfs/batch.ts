import { CodedError } from "../base/index.ts";
import { isSigningFailure, type SignedRequest } from "../objectstore/index.ts";
import type { LfsObjectLocation, LfsStore } from "./lfs-store.ts";
import type { Action, BatchObject, Pointer } from "./messages.ts";

/** How long a signed URL is valid, unless its credentials expire earlier. */
const signedUrlTtlMs = 3_600_000;

/** The node's URLs for the LFS objects of one repository. */
export interface NodeLinks {
  readonly download: (oid: string) => string;
  readonly upload: (pointer: Pointer) => string;
  readonly verify: string;
  /** The credentials of this request, for the follow-up requests. Undefined if it has none. */
  readonly authorization: string | undefined;
}

/** The batch response entry for a download. */
export async function downloadOf(pointer: Pointer, found: LfsObjectLocation, lfsStore: LfsStore, links: NodeLinks): Promise<BatchObject> {
  const signed = await lfsStore.direct?.signDownload(found.key, signedUrlTtlMs).catch(ignoreSigningFailure);
  const download = signed ? signedAction(signed) : nodeAction(links.download(pointer.oid), links);
  return { ...pointer, authenticated: true, actions: { download } };
}

/** The batch response entry for an upload directly to the store; undefined unless it fits in one request and its URL can be signed. */
export async function directUploadOf(
  pointer: Pointer,
  uploadId: string,
  { direct }: LfsStore,
  links: NodeLinks,
  signal: AbortSignal,
): Promise<BatchObject | undefined> {
  if (!direct || pointer.size > direct.maxBytes) return undefined;
  const signed = await direct.signUpload(pointer, uploadId, signedUrlTtlMs, signal).catch(ignoreSigningFailure);
  return signed && { ...pointer, authenticated: true, actions: { upload: signedAction(signed), verify: nodeAction(links.verify, links) } };
}

/** The batch response entry for an upload through the node. */
export function nodeUploadOf(pointer: Pointer, links: NodeLinks): BatchObject {
  return { ...pointer, authenticated: true, actions: { upload: nodeAction(links.upload(pointer), links) } };
}

function ignoreSigningFailure(error: unknown): undefined {
  if (!isSigningFailure(error)) throw error;
  return undefined;
}

/** Converts an error to a per-object error of the batch response; rethrows one that concerns the whole batch. */
export function objectError(pointer: Pointer, error: unknown): BatchObject {
  if (!CodedError.is(error)) throw error;
  const isFull = error.code === "limit_exceeded" && error.fields["errno"] !== undefined;
  const code = isFull ? 507 : objectCodes[error.code];
  if (code === undefined) throw error;
  return { ...pointer, error: { code, message: error.message } };
}

const objectCodes: Partial<Record<CodedError["code"], number>> = { not_found: 404, invalid_argument: 422 };

function signedAction({ url, headers, expiresInMs = signedUrlTtlMs }: SignedRequest): Action {
  return { href: url, header: headers, expires_in: Math.floor(expiresInMs / 1000) };
}

function nodeAction(href: string, { authorization }: NodeLinks): Action {
  return authorization === undefined ? { href } : { href, header: { Authorization: authorization } };
}
