import { type ByteString, CodedError } from "../../base/index.ts";

/** The author or committer of a commit, with the date. */
export interface Signature {
  readonly name: ByteString;
  readonly email: ByteString;
  /** Unix time in seconds and the UTC offset, for example `1700000000 +0800`. */
  readonly date: ByteString;
}

/** Formats a signature for a commit header. Strips the same characters as git, at the ends and inside. */
export function signatureLine({ name, email, date }: Signature): ByteString {
  return `${withoutCrud(name)} <${withoutCrud(email)}> ${date}`;
}

/** Errors: `invalid_argument` if the email is empty, or the name is empty after stripping. */
export function checkSignature({ name, email }: Signature): void {
  if (withoutCrud(name) !== "" && email !== "") return;
  throw new CodedError("invalid_argument", "commit: failed to parse signature - Signature cannot have an empty name or email");
}

function withoutCrud(text: ByteString): ByteString {
  const isCrud = (at: number) => text.charCodeAt(at) <= 0x20 || ",:;<>\"\\'".includes(text.charAt(at));
  let start = 0;
  let end = text.length;
  while (start < end && isCrud(start)) start++;
  while (end > start && isCrud(end - 1)) end--;
  return text.slice(start, end).replaceAll(/[\n<>]/g, "");
}
