/** The programs of git that clients run over SSH. */
export type GitProgram = "upload-pack" | "receive-pack" | "upload-archive";

/** The git command that an SSH client requests. */
export interface GitSshCommand {
  readonly program: GitProgram;
  /** As the client has written it, without slashes at the start and one at the end. */
  readonly path: string;
}

/** A `git-lfs-authenticate` command, which requests credentials for HTTP. */
export interface LfsSshCommand {
  readonly path: string;
  /** Whether the operation is an upload. */
  readonly write: boolean;
}

const gitCommandPattern = /^git[ -](upload-pack|receive-pack|upload-archive) +(.+)$/s;
/** Older versions also pass an object id. */
const lfsCommandPattern = /^git-lfs-authenticate +(.+?) +(upload|download)(?: +[0-9a-f]{64})?$/s;
/** Git puts single quotes around the path, and a quote or an exclamation mark inside as `'\''` or `'\!'`. */
const quoted = /^'((?:[^']|'\\['!]')*)'$/s;

/** Reads the command line that git's client sends. Undefined for anything else. */
export function parseGitCommand(line: string): GitSshCommand | undefined {
  const [, program, operand = ""] = gitCommandPattern.exec(line) ?? [];
  const path = pathOf(operand);
  return path === undefined ? undefined : { program: program as GitProgram, path };
}

/** Reads the command line that git-lfs sends. Undefined for anything else. */
export function parseLfsCommand(line: string): LfsSshCommand | undefined {
  const [, operand = "", operation] = lfsCommandPattern.exec(line) ?? [];
  const path = pathOf(operand);
  return path === undefined ? undefined : { path, write: operation === "upload" };
}

function pathOf(operand: string): string | undefined {
  const inner = quoted.exec(operand)?.[1];
  if (inner === undefined && /[\s'"\\]/.test(operand)) return undefined;
  return (inner ?? operand).replace(/'\\(['!])'/g, "$1").replace(/^\/+|\/$/g, "") || undefined;
}
