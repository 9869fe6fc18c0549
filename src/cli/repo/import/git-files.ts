import { readFile } from "node:fs/promises";
import { errnoOf } from "../../../base/index.ts";

/** The keys of one section of a git configuration file, in lower case; the simple form in which git itself writes them. */
export function configSection(text: string, wanted: string): ReadonlyMap<string, string> {
  const keys = new Map<string, string>();
  let section = "";
  for (const line of text.split("\n")) {
    const heading = /^\s*\[([^\]"]+)\]/.exec(line);
    if (/^\s*\[/.test(line)) section = heading?.[1]?.trim().toLowerCase() ?? "";
    const [, key, value] = /^\s*([A-Za-z][A-Za-z0-9-]*)\s*=\s*"?([^"#;]*?)"?\s*$/.exec(line) ?? [];
    if (section === wanted && key !== undefined && value !== undefined) keys.set(key.toLowerCase(), value);
  }
  return keys;
}

/** The content of a file, one character per byte. */
export async function readIfExists(path: string | Buffer): Promise<string | undefined> {
  try {
    return await readFile(path, "latin1");
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return undefined;
    throw error;
  }
}
