import type { ByteString } from "../../../../base/index.ts";
import { type Commit, commitDecoder, decodeText, type Person } from "../../../../operations/read/index.ts";
import { plainText } from "../../layout/plain-text.ts";

/** A commit or annotated tag, decoded for display. */
export interface FormattedCommit {
  readonly oid: string;
  readonly parents: readonly string[];
  readonly author: Person;
  readonly committer: Person;
  /** The first line. Never empty. */
  readonly subject: string;
  /** What follows it. */
  readonly body: string;
  /** Whether `body` is truncated. */
  readonly isTruncated: boolean;
  /** As in the commit. Not verified. */
  readonly signature: string | undefined;
}

const maxSubjectBytes = 1000;
const maxBodyBytes = 32 * 1024;
const maxSignatureBytes = 16 * 1024;

/** Decodes and truncates a commit's texts. */
export function formatCommit(commit: Commit): FormattedCommit {
  const { oid, parents, author, committer, subject, message, signature } = commit;
  const decoder = commitDecoder(commit);
  const decode = (bytes: ByteString) => plainText(decoder.message(bytes));
  const person = ({ name = "", email = "", seconds, timezone = "" }: Partial<Person> = {}): Person => ({
    name: plainText(decoder.identity(name.slice(0, maxSubjectBytes))) || "nobody",
    email: plainText(decoder.identity(email.slice(0, maxSubjectBytes))),
    seconds,
    timezone,
  });
  const subjectEnd = Math.min(subject.length, maxSubjectBytes);
  const body = message.slice(subjectEnd, maxBodyBytes + maxSubjectBytes).replace(/\r\n/g, "\n");
  return {
    oid,
    parents,
    author: person(author),
    committer: person(committer),
    subject: decode(subject.slice(0, subjectEnd)).replace(/\s+/g, " ").trim() || "(no message)",
    body: decode(body)
      .replace(/^\s*\n/, "")
      .trimEnd(),
    isTruncated: message.length > maxBodyBytes + maxSubjectBytes,
    signature: signature && plainText(decodeText(signature.slice(0, maxSignatureBytes))),
  };
}
