import { type ByteString, errnoOf } from "../../../base/index.ts";

const coversUnicode = /^(?:utf-?(?:16|32)|gb18030)/i;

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
