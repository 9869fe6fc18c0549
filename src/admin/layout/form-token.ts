import { timingSafeEqual } from "node:crypto";
import { CodedError, type Random, randomHex, readWholeBody } from "../../base/index.ts";
import type { WebRequest } from "../../web/index.ts";

const cookieName = "gitaly-form";
const maxFormBytes = 16 * 1024;

/**
 * What shows that a form came from the node's own page: the same random value in a cookie, which browsers send for no page of another site, and
 * in the form. Any node can compare the two.
 */
export interface FormToken {
  /** The value of the form's hidden field `token`. */
  readonly value: string;
  /** For the response that has the form. */
  readonly headers: Readonly<Record<string, string>>;
}

/** The token for a page with a form. A browser keeps the one that it has, so that forms in several tabs work. */
export function formToken({ headers, baseUrl }: WebRequest, random: Random): FormToken {
  const value = cookieOf(headers.cookie) ?? randomHex(random, 16);
  const secure = baseUrl.startsWith("https:") ? "; Secure" : "";
  return { value, headers: { "Set-Cookie": `${cookieName}=${value}; Path=/; HttpOnly; SameSite=Strict${secure}` } };
}

/** Reads the fields of a form that one of the node's pages sent. Errors: `permission_denied` if another page did, `limit_exceeded`. */
export async function readForm(request: WebRequest): Promise<URLSearchParams> {
  const bytes = await readWholeBody(request.body(), maxFormBytes, () => new CodedError("limit_exceeded", "the form is too large"));
  const fields = new URLSearchParams(bytes.toString("utf8"));
  const expected = cookieOf(request.headers.cookie);
  const given = Buffer.from(fields.get("token") ?? "");
  if (expected === undefined || given.length !== expected.length || !timingSafeEqual(given, Buffer.from(expected))) {
    throw new CodedError("permission_denied", "this form has expired, or cookies are disabled; go back, reload the page and retry");
  }
  return fields;
}

function cookieOf(header = ""): string | undefined {
  return new RegExp(`(?:^|; *)${cookieName}=([0-9a-f]{32})(?:;|$)`).exec(header)?.[1];
}
