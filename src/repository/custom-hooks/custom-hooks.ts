import { type Caller, CodedError, type RepositoryName } from "../../base/index.ts";

/** An entry of a repository's `custom_hooks` directory. */
export interface HookFile {
  /** Relative to that directory, without a trailing slash. */
  readonly path: string;
  readonly type: "file" | "directory" | "link";
  /** Permission bits. */
  readonly mode: number;
  /** The content of a file, or the target of a symbolic link. */
  readonly content: Buffer;
}

/** The hooks that belong to single repositories. */
export interface CustomHooks {
  /** Empty if the repository has none. Errors: `repository_not_found`, `corrupt`, `limit_exceeded`. */
  get(name: RepositoryName, signal: AbortSignal): Promise<readonly HookFile[]>;

  /** Replaces all hooks of a repository. Errors: those of `checkHookFiles`, `repository_not_found`, `store_refuses_writes`. */
  set(name: RepositoryName, files: readonly HookFile[], signal: AbortSignal, caller?: Caller): Promise<void>;
}

/** Limits on the hooks of one repository. */
export const maxHookBytes = 64 * 1024 ** 2;
export const maxHookFiles = 10_000;
const maxDepth = 16;

/** Checks that the files stay inside their directory when they are written. Errors: `invalid_argument`. */
export function checkHookFiles(files: readonly HookFile[]): void {
  const types = new Map(files.map(({ path, type }) => [path, type]));
  const refuse = (problem: string, path: string) => new CodedError("invalid_argument", problem, { path: path.slice(0, 200) });
  if (types.size < files.length) throw new CodedError("invalid_argument", "two hook files have the same path");
  for (const { path, type, content } of files) {
    const parts = path.split("/");
    const isBad = (part: string) => ["", ".", ".."].includes(part) || part.includes("\0") || Buffer.byteLength(part) > 255;
    if (path.length > 1024 || parts.length > maxDepth || parts.some(isBad)) throw refuse("a hook file has an invalid path", path);
    if (type === "link" && (content.length === 0 || content.length > 1024 || content.includes(0))) {
      throw refuse("a symbolic link among the hooks has an invalid target", path);
    }
    const parents = parts.slice(1).map((_, at) => parts.slice(0, at + 1).join("/"));
    if (parents.some((parent) => (types.get(parent) ?? "directory") !== "directory")) {
      throw refuse("a hook file lies below a file or a symbolic link", path);
    }
  }
}
