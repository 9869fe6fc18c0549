import type { ByteString } from "../../../base/index.ts";

/** Everything but printable ASCII, and what quoting itself uses. */
const special = /[^ !#-[\]-~]/;
const escapes: Readonly<Record<string, string>> = {
  "\x07": "\\a",
  "\b": "\\b",
  "\t": "\\t",
  "\n": "\\n",
  "\v": "\\v",
  "\f": "\\f",
  "\r": "\\r",
  '"': '\\"',
  "\\": "\\\\",
};

/** The line with which git begins the patch of a file. */
export function patchHeader({ oldPath, path }: { readonly oldPath: ByteString; readonly path: ByteString }): ByteString {
  return `diff --git ${quoted(`a/${oldPath}`)} ${quoted(`b/${path}`)}`;
}

/** Writes a path as git does where `core.quotePath` is set. */
function quoted(path: ByteString): ByteString {
  if (!special.test(path)) return path;
  const escaped = Array.from(path, (byte) => {
    if (!special.test(byte)) return byte;
    return escapes[byte] ?? `\\${byte.charCodeAt(0).toString(8).padStart(3, "0")}`;
  });
  return `"${escaped.join("")}"`;
}
