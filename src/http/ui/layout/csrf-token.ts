import { timingSafeEqual } from "node:crypto";
import { CodedError, type Random, randomHex, readWholeBody } from "../../../base/index.ts";
import type { WebRequest } from "../../site/index.ts";

const cookieName = "gitaly-form";
const maxFormBytes = 16 * 1024;

/** A double-submit CSRF token: the same random value in a SameSite cookie and in the form. Any node can compare the two. */
export interface CsrfToken {
  /** The value of the form's hidden field `token`. */
  readonly value: string;
  /** For the response that has the form. */
  readonly headers: Readonly<Record<string, string>>;
}

/** The token for a page with a form. An existing cookie is reused, so that forms in several tabs work. */
export function csrfToken({ headers, baseUrl, basePath }: WebRequest, random: Random): CsrfToken {
  const value = cookieOf(headers.cookie) ?? randomHex(random, 16);
  const secure = baseUrl.startsWith("https:") ? "; Secure" : "";
  return { value, headers: { "Set-Cookie": `${cookieName}=${value}; Path=${basePath}/; HttpOnly; SameSite=Strict${secure}` } };
}

/** Reads the fields of a form and verifies its CSRF token. Errors: `permission_denied` if the token does not match, `limit_exceeded`. */
export async function readForm(request: WebRequest): Promise<URLSearchParams> {
  const bytes = await readWholeBody(request.body(), maxFormBytes, () => new CodedError("limit_exceeded", "the form is too large"));
  const fields = new URLSearchParams(bytes.toString("utf8"));
  const expected = cookieOf(request.headers.cookie);
  const submitted = Buffer.from(fields.get("token") ?? "");
  if (expected === undefined || submitted.length !== expected.length || !timingSafeEqual(submitted, Buffer.from(expected))) {
    throw new CodedError("permission_denied", "this form has expired, or cookies are disabled; go back, reload the page and retry");
  }
  return fields;
}

function cookieOf(header = ""): string | undefined {
  return new RegExp(`(?:^|; *)${cookieName}=([0-9a-f]{32})(?:;|$)`).exec(header)?.[1];
}
