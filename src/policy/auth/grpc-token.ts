import { createHmac, timingSafeEqual } from "node:crypto";
import { secretForms } from "./shared-secret.ts";

/** A token is valid for this long before and after its timestamp. */
const toleranceMs = 30_000;
const signatureBytes = 32;
const tokenPattern = /^bearer ([^.]*)\.((?:[\da-f]{2})*)\.(.*)$/i;

/** The reason for a token that was signed with another secret. */
export const wrongSignature = "wrong hmac signature";

/** The result of verifying a token. `reason` uses Gitaly's wording. */
export type TokenVerdict =
  | { readonly kind: "right" }
  | { readonly kind: "missing" }
  | { readonly kind: "wrong"; readonly version: string; readonly reason: string };

/** Creates the `authorization` header value for a call that starts now, in Gitaly's v2 format. */
export function grpcToken(secret: string, nowMs: number): string {
  const seconds = String(Math.floor(nowMs / 1000));
  return `Bearer v2.${sign(secret, seconds).toString("hex")}.${seconds}`;
}

/** Checks the value of the header `authorization`, in Gitaly's order. */
export function checkGrpcToken(authorization: string | undefined, secret: string, nowMs: number): TokenVerdict {
  const [, version, , message = ""] = tokenPattern.exec(authorization ?? "") ?? [];
  if (version === undefined) return { kind: "missing" };
  const invalid = (reason: string): TokenVerdict => ({ kind: "wrong", version: version === "v2" ? version : "other", reason });
  if (version !== "v2") return invalid("invalid token version");
  if (signingSecret(authorization, secret) === undefined) return invalid(wrongSignature);
  if (!/^\d{1,15}$/.test(message)) return invalid("cannot parse timestamp");
  const ageMs = nowMs - Number(message) * 1000;
  if (ageMs > toleranceMs) return invalid("token has expired");
  if (ageMs < -toleranceMs) return invalid("token's validity window is in future");
  return { kind: "right" };
}

/** The form of `secret` that signed a token, however old it is. Undefined if none did. */
export function signingSecret(authorization: string | undefined, secret: string): string | undefined {
  const [, , signature = "", message = ""] = tokenPattern.exec(authorization ?? "") ?? [];
  const given = Buffer.from(signature, "hex");
  return secretForms(secret).find((form) => given.length === signatureBytes && timingSafeEqual(given, sign(form, message)));
}

function sign(secret: string, message: string): Buffer {
  return createHmac("sha256", secret).update(message).digest();
}
