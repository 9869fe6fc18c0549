import type { ByteString } from "../../../base/index.ts";
import type { ObjectFormat } from "../../../refs/index.ts";
import { maxHeaderLines } from "./object-headers.ts";

export interface CommitSignature {
  /** Without the trailing newline. */
  readonly signature: ByteString;
  /** The commit without its signatures. */
  readonly signedText: ByteString;
}

/** Extracts the signature from a commit, as `git verify-commit` does. Undefined if the commit has none, or too many header lines. */
export function splitSignature(content: Uint8Array, format: ObjectFormat): CommitSignature | undefined {
  const text = Buffer.from(content.buffer, content.byteOffset, content.byteLength).toString("latin1");
  const end = text.startsWith("\n") ? 0 : text.indexOf("\n\n") + 1;
  const headers = end === 0 && !text.startsWith("\n") ? text : text.slice(0, end);
  const lines = headers.split(/(?<=\n)/, maxHeaderLines + 1);
  if (lines.length > maxHeaderLines) return undefined;
  const signatures = new Map<string, ByteString>();
  const signed: ByteString[] = [];
  let open: string | undefined;
  for (const line of lines) {
    const [name = "", value] = line.startsWith(" ") ? [open ?? "", line.slice(1)] : splitHeader(line);
    open = name.startsWith("gpgsig") ? name : undefined;
    if (open === undefined) signed.push(line);
    else signatures.set(open, (signatures.get(open) ?? "") + value);
  }
  // A commit can have one signature per object format.
  const names = format === "sha1" ? ["gpgsig", "gpgsig-sha256"] : ["gpgsig-sha256", "gpgsig"];
  const signature = names.map((name) => signatures.get(name)).find((value) => value);
  return signature === undefined
    ? undefined
    : { signature: signature.replace(/\n$/, ""), signedText: signed.join("") + text.slice(headers.length) };
}

function splitHeader(line: ByteString): readonly [string, ByteString] {
  const space = line.indexOf(" ");
  return space === -1 ? [line, ""] : [line.slice(0, space), line.slice(space + 1)];
}
