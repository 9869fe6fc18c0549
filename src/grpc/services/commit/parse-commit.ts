import { type ByteString, trimTrailing } from "../../../base/index.ts";
import { type Mailmap, type Person, parseTrailers, toCommit } from "../../../operations/read/index.ts";
import type { CommitAuthor } from "../../../proto/gen/gitaly/CommitAuthor.ts";
import type { CommitTrailer } from "../../../proto/gen/gitaly/CommitTrailer.ts";
import type { GitCommit } from "../../../proto/gen/gitaly/GitCommit.ts";
import type { SignatureType } from "../../../proto/gen/gitaly/SignatureType.ts";

/** Subjects and bodies in responses are truncated to this size. */
const maxTextBytes = 10 * 1024;
const maxTrailers = 64;
const maxTrailerKeyBytes = 128;
const maxTrailerValueBytes = 512;
/** Gitaly sends this for an invalid date: the latest time that Go can represent. */
const brokenDateSeconds = "9223371974719179007";

const signatureTypes: Readonly<Record<string, SignatureType>> = {
  "-----BEGIN PGP SIGNATURE-----": "PGP",
  "-----BEGIN PGP MESSAGE-----": "PGP",
  "-----BEGIN SIGNED MESSAGE-----": "X509",
  "-----BEGIN SSH SIGNATURE-----": "SSH",
};

export interface CommitOptions {
  readonly trailers?: boolean;
  /** From `readMailmap`. Default: no mailmap is applied. */
  readonly mailmap?: Mailmap | undefined;
}

/**
 * Converts a commit object to Gitaly's message. Text keeps the object's bytes. As in Gitaly, `body` is the whole
 * message, cut after 10 KiB, and `subject` its first line. A malformed commit yields the parts that can be read.
 */
export function parseCommit(oid: string, content: Uint8Array, { trailers = false, mailmap }: CommitOptions = {}): GitCommit {
  const { tree, parents, author, committer, subject, message, encoding = "", signature } = toCommit({ oid, content }, mailmap);
  const bodyStart = content.length - message.length;
  return {
    id: oid,
    subject: bytes(subject.slice(0, maxTextBytes)),
    body: content.subarray(bodyStart, bodyStart + maxTextBytes),
    bodySize: String(message.length),
    author: commitAuthor(author),
    committer: commitAuthor(committer),
    parentIds: [...parents],
    treeId: tree,
    signatureType: signatureTypeOf(signature),
    encoding: Buffer.from(encoding, "latin1").toString("utf8"),
    trailers: trailers ? trailersOf(message) : [],
  };
}

/** The trailers up to the first that is too long, as Gitaly gives them. */
function trailersOf(message: ByteString): CommitTrailer[] {
  const all = parseTrailers(message).slice(0, maxTrailers);
  const tooLong = all.findIndex(({ key, value }) => key.length > maxTrailerKeyBytes || value.length > maxTrailerValueBytes);
  return (tooLong === -1 ? all : all.slice(0, tooLong)).map(({ key, value }) => ({ key: bytes(key), value: bytes(value) }));
}

/** The kind of a signature, by its first line. */
export function signatureTypeOf(signature: ByteString | undefined): SignatureType {
  return (signature !== undefined && signatureTypes[trimTrailing(signature.split("\n", 1)[0] ?? "", "\r")]) || "NONE";
}

/** Converts an author, committer or tagger to Gitaly's message. */
export function commitAuthor(person: Person | undefined): CommitAuthor | null {
  if (person === undefined) return null;
  const { name, email, seconds, timezone } = person;
  return {
    name: bytes(name),
    email: bytes(email),
    date: seconds === undefined ? null : { seconds: Number.isNaN(seconds) ? brokenDateSeconds : String(seconds), nanos: 0 },
    timezone: bytes(timezone),
  };
}

function bytes(text: string): Buffer {
  return Buffer.from(text, "latin1");
}
