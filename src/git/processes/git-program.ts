import { accessSync, constants, statSync } from "node:fs";
import { delimiter, resolve } from "node:path";
import { CodedError } from "../../base/index.ts";

/** The directories that are searched for programs. */
export function searchPath(): string {
  return process.env["PATH"] ?? "/usr/bin:/bin";
}

/** Finds the git program once, and again if an upgrade has moved its file. A name without a slash is searched for in PATH. */
export class GitProgram {
  readonly #binPath: string;
  #path: string;

  /** Errors: `bad_config` if there is no such program. */
  constructor(binPath: string) {
    this.#binPath = binPath;
    this.#path = this.#find();
  }

  /** The absolute path. Errors: `bad_config` if the program was removed. */
  get path(): string {
    // This costs some microseconds; a search costs more the later git's directory stands in PATH.
    if (!isProgram(this.#path)) this.#path = this.#find();
    return this.#path;
  }

  #find(): string {
    const binPath = this.#binPath;
    const candidates = binPath.includes("/")
      ? [binPath]
      : searchPath()
          .split(delimiter)
          .map((dir) => `${dir || "."}/${binPath}`);
    const found = candidates.map((path) => resolve(path)).find(isProgram);
    if (found !== undefined) return found;
    const message = binPath.includes("/")
      ? "there is no git program at [git] bin_path"
      : "git is not in PATH; install it or set [git] bin_path";
    throw new CodedError("bad_config", message, { binPath });
  }
}

/** Whether the path names an executable file. */
export function isProgram(path: string): boolean {
  try {
    accessSync(path, constants.X_OK);
    return statSync(path).isFile();
  } catch {
    return false;
  }
}
