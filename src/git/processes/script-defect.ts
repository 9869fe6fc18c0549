import { open } from "node:fs/promises";
import { basename, delimiter, resolve } from "node:path";
import { isProgram } from "./git-program.ts";

/** Linux reads no more of a script to find its interpreter. */
const headBytes = 256;

/** What is wrong with the first line of a script. */
export interface ScriptDefect {
  readonly cause: string;
  /** Whether the system ignores the `#!` line and runs the script with `sh`. */
  readonly runsWithSh: boolean;
}

/** Finds why a script may fail to start. `searchPath` and `cwd` are the script's. Undefined if its first line is fine or unreadable. */
export async function findScriptDefect(file: string, searchPath: string, cwd: string): Promise<ScriptDefect | undefined> {
  const head = await readHead(file).catch(() => "");
  if (/^(\xff\xfe|\xfe\xff)/.test(head)) return { cause: "it is saved as UTF-16; save it as UTF-8 without a BOM", runsWithSh: false };
  if (head.startsWith("\xef\xbb\xbf")) return { cause: "a BOM hides its #! line; save it as UTF-8 without a BOM", runsWithSh: true };
  const line = /^#![ \t]*([^\n]*)/.exec(head)?.[1];
  if (line === undefined) return undefined;
  if (line.includes("\r")) return { cause: "it has CRLF line endings; save it with LF", runsWithSh: false };
  const [interpreter = "", argument = ""] = Buffer.from(line, "latin1")
    .toString()
    .split(/[ \t]+/);
  const missing = (name: string) => ({ cause: `its interpreter ${name} is missing or not executable`, runsWithSh: false });
  if (!isProgram(resolve(cwd, interpreter))) return missing(interpreter);
  if (basename(interpreter) !== "env" || !/^\w[\w.+-]*$/.test(argument)) return undefined;
  return searchPath.split(delimiter).some((dir) => isProgram(resolve(cwd, dir, argument))) ? undefined : missing(argument);
}

async function readHead(file: string): Promise<string> {
  const handle = await open(file);
  try {
    const { buffer, bytesRead } = await handle.read(Buffer.alloc(headBytes), 0, headBytes, 0);
    return buffer.toString("latin1", 0, bytesRead);
  } finally {
    await handle.close();
  }
}
