import { execFileSync } from "node:child_process";
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";

/** A program for `git.bin_path`. It is stock git, but a test can make one run of it wait before it begins. */
export class HeldGit {
  readonly path: string;
  readonly #dir: string;

  /** `dir` gets the program and its files. Only runs whose arguments match `pattern`, a pattern of the shell, can wait. */
  constructor(dir: string, pattern = "*") {
    this.#dir = dir;
    this.path = join(dir, "held-git");
    execFileSync("mkfifo", [join(dir, "go")]);
    const wait = `if [ -e '${dir}/hold' ] && rm '${dir}/hold' 2>/dev/null; then echo $$ >'${dir}/pid'; read _ <'${dir}/go'; fi`;
    // A pooled cat-file belongs to no call.
    writeFileSync(this.path, `#!/bin/sh\ncase "$*" in\n*--batch-command*) ;;\n${pattern}) ${wait} ;;\nesac\nexec git "$@"\n`, {
      mode: 0o755,
    });
  }

  /** Makes the next run wait, unless the result is disposed before. */
  holdNext(): Disposable {
    rmSync(join(this.#dir, "pid"), { force: true });
    writeFileSync(join(this.#dir, "hold"), "");
    return { [Symbol.dispose]: () => rmSync(join(this.#dir, "hold"), { force: true }) };
  }

  /** Whether a run was made to wait and has not ended. */
  get isRunning(): boolean {
    const file = join(this.#dir, "pid");
    const pid = existsSync(file) ? readFileSync(file, "utf8").trim() : "";
    return pid !== "" && existsSync(`/proc/${pid}`);
  }

  /** Lets the waiting run continue. */
  async release(): Promise<void> {
    await writeFile(join(this.#dir, "go"), "\n");
  }
}
