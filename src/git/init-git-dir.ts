import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ByteString } from "../base/index.ts";
import type { ObjectFormat } from "../refs/index.ts";

/** Makes an empty directory a bare repository without refs and without an object directory. */
export async function initGitDir(gitDir: string, format: ObjectFormat, head: ByteString): Promise<void> {
  await Promise.all([
    mkdir(join(gitDir, "refs")),
    writeFile(join(gitDir, "HEAD"), `ref: ${head}\n`, "latin1"),
    writeFile(join(gitDir, "config"), configOf(format)),
  ]);
}

function configOf(format: ObjectFormat): string {
  return format === "sha1"
    ? "[core]\n\trepositoryformatversion = 0\n\tbare = true\n"
    : "[core]\n\trepositoryformatversion = 1\n\tbare = true\n[extensions]\n\tobjectformat = sha256\n";
}
