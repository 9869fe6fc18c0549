import { readFile } from "node:fs/promises";

/** Decodes a file that a user saved: UTF-16 if it starts with that BOM, as Windows PowerShell writes it, else UTF-8. Keeps a UTF-8 BOM. */
export function decodeTextFile(bytes: Buffer): string {
  const encoding = { fffe: "utf-16le", feff: "utf-16be" }[bytes.toString("hex", 0, 2)];
  return encoding === undefined ? bytes.toString("utf8") : new TextDecoder(encoding).decode(bytes);
}

/** Removes what editors add invisibly: BOMs, also those of concatenated files, blanks at the end of lines, and line ends other than LF. */
export function normalizeText(text: string): string {
  return text
    .split(/\r\n?|\n/)
    .map((line) => line.replace(/^\uFEFF/, "").trimEnd())
    .join("\n");
}

/**
 * The one-line value in a token file or an environment variable, without its line end and any blank lines. If there is at most a final
 * line end, a BOM and blanks stay: they may be part of a secret that peers sign with.
 */
export function withoutLineEnd(text: string): string {
  const line = text.replace(/\r?\n$/, "");
  return /\p{Cc}/u.test(line) ? line.trim() : line;
}

/** Reads a small text file that a user saved, decoded and normalized. Errors: those of the platform. */
export async function readTextFile(path: string): Promise<string> {
  return normalizeText(decodeTextFile(await readFile(path)));
}
