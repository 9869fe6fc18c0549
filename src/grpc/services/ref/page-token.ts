import { z } from "zod";
import { type ByteString, CodedError, toByteString } from "../../../base/index.ts";

/** The longest name of a ref fits in any encoding. */
const maxTokenLength = 65_536;
const tokenSchema = z.object({ ref_name: z.string().min(1) });

/**
 * Converts a ref name to a page token, which is JSON in base64 as Gitaly's. JSON holds text, but a ref name is bytes. A name that is not UTF-8
 * becomes a colon and hexadecimal digits; no ref name contains a colon.
 */
export function pageToken(name: ByteString): string {
  const bytes = Buffer.from(name, "latin1");
  const text = bytes.toString("utf8");
  const encoded = toByteString(text) === name ? text : `:${bytes.toString("hex")}`;
  return Buffer.from(JSON.stringify({ ref_name: encoded })).toString("base64");
}

/** Converts a page token back to the ref name. Clients may also send the name itself. Errors: `invalid_argument`. */
export function pageTokenName(token: string): ByteString {
  const encoded = nameIn(token) ?? token;
  return encoded.startsWith(":") ? Buffer.from(encoded.slice(1), "hex").toString("latin1") : toByteString(encoded);
}

function nameIn(token: string): string | undefined {
  if (token.length > maxTokenLength)
    throw new CodedError("invalid_argument", `the page token is too long: it may have at most ${maxTokenLength} characters`, {
      maxTokenLength,
    });
  try {
    return tokenSchema.parse(JSON.parse(Buffer.from(token, "base64").toString("utf8"))).ref_name;
  } catch {
    return undefined;
  }
}
