import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import { once } from "node:events";
import { mkdir } from "node:fs/promises";
import { git } from "./stock-git.ts";

/** A file for `importFiles`. */
export interface ImportedFile {
  /** The bytes of its path, each as one character. */
  readonly path: string;
  readonly content: string | Uint8Array;
  /** Default: a plain file. `160000` is a submodule, whose content is the id of a commit. */
  readonly mode?: "100644" | "120000" | "160000";
}

/** Makes a bare repository with one commit on `main`. The paths may be ones that no work tree could have. */
export async function importFiles(dir: string, files: Iterable<ImportedFile>): Promise<void> {
  await mkdir(dir, { recursive: true });
  await git("init", "-q", "--object-format=sha1", "--bare", "-b", "main", dir);
  const index: string[] = [];
  const blobs = new Map<string, Buffer>();
  for (const { path, content, mode = "100644" } of files) {
    const bytes = Buffer.from(content);
    const oid = mode === "160000" ? bytes.toString() : createHash("sha1").update(`blob ${bytes.length}\0`).update(bytes).digest("hex");
    if (mode !== "160000") blobs.set(oid, bytes);
    index.push(`${mode} ${oid}\t${path}\0`);
  }
  const parts = Array.from(blobs.values(), (bytes) => [Buffer.from(`blob\ndata ${bytes.length}\n`), bytes, Buffer.from("\n")]);
  await feed(dir, ["fast-import", "--quiet"], Buffer.concat(parts.flat()));
  await feed(dir, ["update-index", "-z", "--index-info"], Buffer.from(index.join(""), "latin1"));
  const tree = (await git("-C", dir, "write-tree")).trim();
  const commit = (await git("-C", dir, "commit-tree", "-m", "Add files", tree)).trim();
  await git("-C", dir, "update-ref", "refs/heads/main", commit);
}

async function feed(dir: string, args: readonly string[], input: Buffer): Promise<void> {
  const child = spawn("git", ["-C", dir, "-c", "core.compression=1", ...args], { stdio: ["pipe", "ignore", "inherit"] });
  child.stdin.end(input);
  const [code] = (await once(child, "exit")) as [number | null];
  if (code !== 0) throw new Error(`git ${args.join(" ")} ended with ${code}`);
}
