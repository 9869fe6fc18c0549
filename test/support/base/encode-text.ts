import { execFileSync } from "node:child_process";

/** Encodes text with iconv, which git uses too. */
export function encodeText(encoding: string, text: string): Buffer {
  return execFileSync("iconv", ["-f", "UTF-8", "-t", encoding], { input: text });
}
