import { isUtf8 } from "node:buffer";
import type { ByteString } from "../../../base/index.ts";
import type { Commit } from "../commits/commit.ts";
import { decodeAs } from "./decoder.ts";
import { encodingOf, withoutLastCharacter } from "./encoding.ts";

/** Decodes the texts of one commit or annotated tag. */
export interface CommitDecoder {
  /** That of the message. */
  readonly encoding: string;
  /** For any part of the message. */
  readonly message: (bytes: ByteString) => string;
  /** For a name or an email address. */
  readonly identity: (bytes: ByteString) => string;
}

/** The encoding of a longer message is chosen by its start. */
const maxSampleBytes = 128 * 1024;

/** Uses the commit's `encoding` header. Without one, the message and the names are detected together, because a name alone is too short. */
export function commitDecoder({ message, author, committer, encoding: header }: Commit): CommitDecoder {
  // A commit's headers are ASCII, so it cannot be in UTF-16.
  const declared = /^utf-?16/i.test(header ?? "") ? undefined : header;
  const text = message.length > maxSampleBytes ? withoutLastCharacter(bytesOf(message.slice(0, maxSampleBytes))) : bytesOf(message);
  const invalid = [text, bytesOf(` ${author?.name ?? ""}`), bytesOf(` ${committer?.name ?? ""}`)].filter((part) => !isUtf8(part));
  const legacy = encodingOf(Buffer.concat(invalid), declared);
  const encoding = isUtf8(text) ? encodingOf(text, declared) : legacy;
  return {
    encoding,
    message: (bytes) => decodeAs(encoding, bytesOf(bytes)),
    // Names from the mailmap are in UTF-8, whatever the commit declares.
    identity: (bytes) => decodeAs(/[\x80-\xff]/.test(bytes) && isUtf8(bytesOf(bytes)) ? "utf-8" : legacy, bytesOf(bytes)),
  };
}

function bytesOf(text: ByteString): Buffer {
  return Buffer.from(text, "latin1");
}
