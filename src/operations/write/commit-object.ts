import { type ByteString, CodedError } from "../../base/index.ts";
import type { NewObject, Signer } from "../../git/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";

/** The author or committer of a commit, with the date. */
export interface Signature {
  readonly name: ByteString;
  readonly email: ByteString;
  /** Unix time in seconds and the UTC offset, for example `1700000000 +0800`. */
  readonly date: ByteString;
}

/** The fields of a commit. */
export interface CommitParts {
  /** The id of its tree. */
  readonly tree: string;
  readonly parents: readonly string[];
  readonly author: Signature;
  readonly committer: Signature;
  /** Preserved byte for byte. */
  readonly message: Uint8Array;
}

/** Builds the same commit object as `git commit-tree`. Errors: `invalid_argument` if the message has a NUL byte. */
export function commitObject({ tree, parents, author, committer, message }: CommitParts): NewObject {
  if (message.includes(0)) throw new CodedError("invalid_argument", "a commit message cannot have a NUL byte");
  const lines = [
    `tree ${tree}`,
    ...parents.map((parent) => `parent ${parent}`),
    `author ${signatureLine(author)}`,
    `committer ${signatureLine(committer)}`,
  ];
  return { type: "commit", content: Buffer.concat([Buffer.from(`${lines.join("\n")}\n\n`, "latin1"), message]) };
}

/** The parts of a commit that the node may sign. */
export interface SignableParts extends CommitParts {
  /** Signs the commit and may replace its committer. Default: the commit is not signed. */
  readonly signer?: Signer | undefined;
}

/** Builds a commit and signs it if it has a signer, as `git commit-tree -S` does. Errors: those of `commitObject` and `Signer.sign`. */
export async function signedCommit({ signer, ...parts }: SignableParts, format: ObjectFormat, signal: AbortSignal): Promise<NewObject> {
  const unsigned = commitObject({ ...parts, committer: { ...parts.committer, ...signer?.committer } });
  const signature = await signer?.sign(unsigned.content, signal);
  if (signature === undefined) return unsigned;
  const header = `${format === "sha1" ? "gpgsig" : "gpgsig-sha256"} ${signature.trimEnd().replaceAll("\n", "\n ")}\n`;
  const end = unsigned.content.length - parts.message.length - 1;
  return {
    type: "commit",
    content: Buffer.concat([unsigned.content.subarray(0, end), Buffer.from(header), unsigned.content.subarray(end)]),
  };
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
