import { type ByteString, CodedError, errnoOf } from "../../../base/index.ts";

const coversUnicode = /^(?:utf-?(?:16|32)|gb18030)/i;

/** What git's line ending conversion needs to know of a file. */
export interface TextStats {
  readonly hasCrlf: boolean;
  /** Whether `text=auto` leaves it alone. */
  readonly isBinary: boolean;
}

const [nul, lf, cr, ctrlZ, del] = [0x00, 0x0a, 0x0d, 0x1a, 0x7f];
/** Backspace, tab, form feed and escape. */
const printableControls: ReadonlySet<number> = new Set([0x08, 0x09, 0x0c, 0x1b]);
const maxLineBytes = 16 * 1024 * 1024;

/** Classifies content by git's heuristic. */
export async function textStats(content: AsyncIterable<Uint8Array>): Promise<TextStats> {
  let [crs, crlfs, nuls, printable, unprintable, previous] = [0, 0, 0, 0, 0, -1];
  for await (const chunk of content) {
    for (const byte of chunk) {
      if (byte === cr) crs++;
      else if (byte === lf) crlfs += previous === cr ? 1 : 0;
      else if ((byte >= 0x20 && byte !== del) || printableControls.has(byte)) printable++;
      else unprintable++;
      if (byte === nul) nuls++;
      previous = byte;
    }
  }
  // The end-of-file mark of DOS.
  if (previous === ctrlZ) unprintable--;
  return { hasCrlf: crlfs > 0, isBinary: crs > crlfs || nuls > 0 || Math.floor(printable / 128) < unprintable };
}

/** Replaces CRLF with LF, and collapses `$Id: …$`, as selected. Errors: `limit_exceeded` for a very long line. */
export async function* convertText(
  content: AsyncIterable<Uint8Array>,
  { crlf, ident }: { readonly crlf: boolean; readonly ident: boolean },
): AsyncGenerator<Uint8Array> {
  for await (const lines of wholeLines(content)) {
    const text = crlf ? lines.replaceAll("\r\n", "\n") : lines;
    yield Buffer.from(ident ? text.replace(/\$Id:[^$\n]*\$/g, () => "$Id$") : text, "latin1");
  }
}

/** Regroups chunks so that no line spans two. */
async function* wholeLines(content: AsyncIterable<Uint8Array>): AsyncGenerator<ByteString> {
  let partial = "";
  for await (const chunk of content) {
    const text = Buffer.from(chunk).toString("latin1");
    const end = text.lastIndexOf("\n") + 1;
    if (end > 0) yield partial + text.slice(0, end);
    partial = end > 0 ? text.slice(end) : partial + text;
    if (partial.length > maxLineBytes) {
      throw new CodedError("limit_exceeded", "a line is too long for the conversion that .gitattributes selects", { maxLineBytes });
    }
  }
  yield partial;
}

/** Whether content is UTF-8 text that a checkout can convert to `encoding`. */
export async function isEncodable(content: AsyncIterable<Uint8Array>, encoding: ByteString): Promise<boolean> {
  const characters = await nonAsciiCharacters(content);
  if (!characters) return false;
  if (characters.size === 0 || coversUnicode.test(encoding)) return true;
  const repertoire = repertoireOf(encoding);
  return [...characters].every((character) => repertoire.has(character));
}

/** Undefined unless the content is UTF-8 without NUL. UTF-16 without a BOM can be valid UTF-8, but has NULs. */
async function nonAsciiCharacters(content: AsyncIterable<Uint8Array>): Promise<ReadonlySet<string> | undefined> {
  const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
  const characters = new Set<string>();
  try {
    for await (const chunk of content) {
      if (chunk.includes(0)) return undefined;
      for (const character of decoder.decode(chunk, { stream: true })) if (character > "\x7f") characters.add(character);
    }
    decoder.decode();
    return characters;
  } catch (error) {
    if (errnoOf(error) === "ERR_ENCODING_INVALID_ENCODED_DATA") return undefined;
    throw error;
  }
}

/** The characters that a legacy encoding has in one or two bytes. Empty for an unknown one. Node.js has only decoders for them. */
function repertoireOf(encoding: ByteString): ReadonlySet<string> {
  const pairs = Buffer.alloc(0x8000 * 3, "\n");
  for (let code = 0; code < 0x8000; code++) pairs.writeUInt16BE(0x8000 + code, code * 3);
  try {
    return new Set(new TextDecoder(encoding).decode(pairs).replaceAll("\ufffd", ""));
  } catch (error) {
    if (errnoOf(error) === "ERR_ENCODING_NOT_SUPPORTED") return new Set();
    throw error;
  }
}
