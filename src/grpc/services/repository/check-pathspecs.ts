import { posix } from "node:path";
import { type ByteString, CodedError } from "../../../base/index.ts";
import { quoted } from "../quoted.ts";

const maxPathspecs = 32;
const maxPathspecBytes = 1000;
/** Other magic, such as `attr`, costs work for each path. */
const supportedMagic: ReadonlySet<string> = new Set(["exclude", "glob", "icase", "literal"]);

/** Checks the pathspecs of a search. Errors: `invalid_argument`. */
export function checkPathspecs(pathspecs: readonly Buffer[]): readonly ByteString[] {
  if (pathspecs.length > maxPathspecs) throw new CodedError("invalid_argument", `too many pathspecs: at most ${maxPathspecs} are allowed`);
  return pathspecs.map((bytes) => {
    const pathspec = bytes.toString("latin1");
    const problem = problemOf(pathspec);
    if (problem !== undefined) throw new CodedError("invalid_argument", `invalid pathspec ${quoted(pathspec.slice(0, 200))}: ${problem}`);
    return pathspec;
  });
}

function problemOf(pathspec: ByteString): string | undefined {
  if (pathspec.length > maxPathspecBytes) return "pathspec exceeds maximum length";
  if (pathspec.includes("\0")) return "pathspec contains a NUL byte";
  const [prefix = "", long, short = ""] = /^:(?:\(([^)]*)\)|([!^"#%&',\-/;<=>@_`~(]*):?)/.exec(pathspec) ?? [];
  const magic = long?.split(",") ?? [];
  if (/[^!^]/.test(short) || magic.some((word) => !supportedMagic.has(word))) return "unsupported pathspec magic";
  if (magic.includes("glob") && magic.includes("literal")) return 'pathspec magic "glob" and "literal" are incompatible';
  const pattern = pathspec.slice(prefix.length);
  if (pattern === "") return "empty pathspec pattern";
  return /^(?:\/|\.\.(?:\/|$))/.test(posix.normalize(pattern)) ? "pathspec is outside the repository" : undefined;
}
