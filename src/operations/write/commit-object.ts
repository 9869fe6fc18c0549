import { CodedError } from "../../base/index.ts";
import type { NewObject, Signer } from "../../git/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import { type Signature, signatureLine } from "./signature.ts";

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
