import { isUtf8 } from "node:buffer";
import type { ByteString } from "../../base/index.ts";

/** A program with arguments in the form that Node takes. */
export interface ProgramCall {
  readonly file: string;
  readonly args: readonly string[];
}

/**
 * Calls `file` with exactly these bytes as its arguments. Node encodes arguments as UTF-8, so a shell builds the others from octal escapes
 * and then execs the program.
 */
export function callWithBytes(file: string, args: readonly ByteString[]): ProgramCall {
  const encoded = args.map((arg) => Buffer.from(arg, "latin1"));
  if (encoded.every((arg) => isUtf8(arg))) return { file, args: encoded.map((arg) => arg.toString("utf8")) };
  const assignments: string[] = [];
  const plain: string[] = [];
  const words = encoded.map((arg) => {
    if (isUtf8(arg)) return `"\${${plain.push(arg.toString("utf8"))}}"`;
    const name = `b${assignments.length}`;
    const octal = Array.from(arg, (byte) => `\\${byte.toString(8).padStart(3, "0")}`).join("");
    // The shell removes newlines at the end of a command's output. The dot protects them.
    assignments.push(`${name}=$(printf '${octal}.')`);
    return `"\${${name}%.}"`;
  });
  return { file: "/bin/sh", args: ["-c", `${assignments.join("; ")}; exec "$0" ${words.join(" ")}`, file, ...plain] };
}
