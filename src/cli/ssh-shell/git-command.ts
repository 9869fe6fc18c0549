/** The programs of git that clients run over SSH. */
export type GitProgram = "upload-pack" | "receive-pack" | "upload-archive";

/** What a client of SSH asks for. */
export interface GitSshCommand {
  readonly program: GitProgram;
  /** As the client has written it, without slashes at the start and one at the end. */
  readonly path: string;
}

/** git-lfs asks what it shall show over HTTP. */
export interface LargeFilesSshCommand {
  readonly path: string;
  /** Whether it wants to upload files. */
  readonly write: boolean;
}

const form = /^git[ -](upload-pack|receive-pack|upload-archive) +(.+)$/s;
/** Older versions also name a file. */
const largeFilesForm = /^git-lfs-authenticate +(.+?) +(upload|download)(?: +[0-9a-f]{64})?$/s;
/** Git puts single quotes around the path, and a quote or an exclamation mark inside as `'\''` or `'\!'`. */
const quoted = /^'((?:[^']|'\\['!]')*)'$/s;

/** Reads the command line that git's client sends. Undefined for anything else. */
export function parseGitCommand(line: string): GitSshCommand | undefined {
  const [, program, operand = ""] = form.exec(line) ?? [];
  const path = pathOf(operand);
  return path === undefined ? undefined : { program: program as GitProgram, path };
}

/** Reads the command line that git-lfs sends. Undefined for anything else. */
export function parseLargeFilesCommand(line: string): LargeFilesSshCommand | undefined {
  const [, operand = "", operation] = largeFilesForm.exec(line) ?? [];
  const path = pathOf(operand);
  return path === undefined ? undefined : { path, write: operation === "upload" };
}

function pathOf(operand: string): string | undefined {
  const inner = quoted.exec(operand)?.[1];
  if (inner === undefined && /[\s'"\\]/.test(operand)) return undefined;
  return (inner ?? operand).replace(/'\\(['!])'/g, "$1").replace(/^\/+|\/$/g, "") || undefined;
}
