import { type ByteString, CodedError, forEachInSlices, toByteString } from "../../../base/index.ts";
import { readSignatureClaims, type Verify } from "../../../git/index.ts";
import { readObjects, splitSignature } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { splitBytes } from "../chunked.ts";
import { checkObjectId } from "../object-id.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { parseCommit } from "./parse-commit.ts";

const maxVerificationKeys = 256;
const verifications = {
  verified: "VERIFICATION_VERIFIED",
  unverified: "VERIFICATION_UNVERIFIED",
  revoked: "VERIFICATION_REVOKED_KEY",
  expired: "VERIFICATION_EXPIRED_KEY",
} as const;

/**
 * GetCommitSignatures: for each signed commit, a message with its signature, then the signed text in chunks. The mailmap is not applied,
 * because the original names are signed.
 */
export function getCommitSignatures(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "signer">) {
  return async function* (request: RequestOf<"GetCommitSignatures">, call: CallContext): AsyncGenerator<ResponseOf<"GetCommitSignatures">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const { commitIds } = request;
    if (commitIds.length === 0) throw new CodedError("invalid_argument", "empty CommitIds");
    await using version = await openForRead(deps, name, call);
    await forEachInSlices(commitIds, (oid) => checkObjectId(toByteString(oid), version.objectFormat));
    const verify = await verifierOf(deps, request.verificationKeys, call.signal);
    for await (const { object } of readObjects(version, commitIds, { as: "commit" }, call.signal)) {
      const found = object && splitSignature(object.content, version.objectFormat);
      if (!found) continue;
      const { author, committer, signatureType = "NONE" } = parseCommit(object.oid, object.content);
      const signature = Buffer.from(found.signature, "latin1");
      const text = Buffer.from(found.signedText, "latin1");
      const signer = (await deps.signer?.hasSigned(text, found.signature, call.signal)) ? "SIGNER_SYSTEM" : "SIGNER_USER";
      const pgp = signatureType === "PGP" ? await pgpFields(text, found.signature, verify, call.signal) : {};
      yield { commitId: object.oid, signature, signatureType, signer, author: author ?? null, committer: committer ?? null, ...pgp };
      for (const signedText of splitBytes(text)) yield { signedText };
    }
  };
}

async function verifierOf(
  { signer }: Pick<ServicesDeps, "signer">,
  keys: readonly Buffer[],
  signal: AbortSignal,
): Promise<Verify | undefined> {
  if (keys.length > maxVerificationKeys) {
    throw new CodedError("invalid_argument", `too many verification keys: ${keys.length} exceeds limit of ${maxVerificationKeys}`);
  }
  const armored = keys.map((key) => key.toString("latin1"));
  return keys.length === 0 ? undefined : await signer?.openKeyring(armored, signal);
}

async function pgpFields(
  text: Buffer,
  signature: ByteString,
  verify: Verify | undefined,
  signal: AbortSignal,
): Promise<ResponseOf<"GetCommitSignatures">> {
  const { issuer = "", createdSeconds: seconds } = readSignatureClaims(signature) ?? {};
  const result = await verify?.(text, signature, signal);
  return {
    signingKeyFingerprint: issuer,
    signatureTime: seconds === undefined ? null : { seconds },
    verification: result ? verifications[result.status] : "VERIFICATION_UNSPECIFIED",
    verifiedKeyFingerprint: result?.status === "verified" ? result.fingerprint : "",
  };
}
