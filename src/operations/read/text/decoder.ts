import { TextDecoder } from "node:util";

/** Names that iconv, and therefore git, accepts and the Encoding Standard does not. */
const aliases: Readonly<Record<string, string>> = {
  cp932: "shift_jis",
  cp936: "gbk",
  cp949: "euc-kr",
  cp950: "big5",
  eucjp: "euc-jp",
  euckr: "euc-kr",
  "latin-1": "latin1",
  "utf-16le-bom": "utf-16le",
  "utf-16be-bom": "utf-16be",
};

/** A decoder that drops a BOM and replaces invalid bytes by U+FFFD. Undefined if the encoding is unknown. */
export function decoderFor(encoding: string): TextDecoder | undefined {
  const name = encoding.toLowerCase();
  try {
    return new TextDecoder(Object.hasOwn(aliases, name) ? aliases[name] : name);
  } catch {
    return undefined;
  }
}

/** Decodes bytes in an encoding that `encodingOf` returned. */
export function decodeAs(encoding: string, bytes: Uint8Array): string {
  const decoder = new TextDecoder(encoding);
  if (encoding === "utf-8") return decoder.decode(bytes);
  // Without `stream`, Node.js 20 decodes windows-1252 as ISO-8859-1.
  return decoder.decode(bytes, { stream: true }) + decoder.decode();
}

/** Converts a stream to UTF-8. */
export async function* transcode(encoding: string, chunks: AsyncIterable<Uint8Array>): AsyncGenerator<Buffer> {
  const decoder = new TextDecoder(encoding);
  for await (const chunk of chunks) yield Buffer.from(decoder.decode(chunk, { stream: true }));
  yield Buffer.from(decoder.decode());
}
