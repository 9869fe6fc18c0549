import fs from "node:fs";
import files from "node:fs/promises";
import { syncBuiltinESMExports } from "node:module";

const root = "/files-in-memory/";

/**
 * Files in memory. Code that reads or writes a path below `root` with the functions replaced here reaches them instead of a disk, which would answer
 * at another moment in each run.
 */
export class VirtualFiles {
  readonly #files = new Map<string, Uint8Array>();
  #names = 0;

  /** Makes this the set of files that the process sees, until another one takes its place. */
  mount(): void {
    mounted = this.#files;
    install();
  }

  newPath(): string {
    return `${root}${this.#names++}`;
  }

  /** Writes a new file and returns its path. */
  write(text: string, path = this.newPath()): string {
    this.#files.set(path, Buffer.from(text, "latin1"));
    return path;
  }

  below(dir: string): string[] {
    return [...this.#files.keys()].filter((path) => path.startsWith(`${dir}/`));
  }

  removeBelow(dir: string): void {
    for (const path of this.below(dir)) this.#files.delete(path);
  }

  read(path: string): Uint8Array {
    const bytes = this.#files.get(path);
    if (!bytes) throw new Error(`no file ${path}`);
    return bytes;
  }
}

let mounted: Map<string, Uint8Array> = new Map();
let installed = false;

function install(): void {
  if (installed) return;
  installed = true;
  const { createReadStream } = fs;
  const { access, link, mkdir, open, readFile, stat, unlink } = files;
  const isVirtual = (path: unknown): path is string => typeof path === "string" && path.startsWith(root);
  Object.assign(fs, {
    createReadStream: (path: string, ...rest: never[]) =>
      isVirtual(path) ? [mounted.get(path) ?? new Uint8Array()] : createReadStream(path, ...rest),
  });
  Object.assign(files, {
    access: async (path: string, ...rest: never[]) => (isVirtual(path) ? void contentOf(path) : await access(path, ...rest)),
    link: async (from: string, to: string) => (isVirtual(from) ? void mounted.set(to, contentOf(from)) : await link(from, to)),
    mkdir: async (path: string, ...rest: never[]) => (isVirtual(path) ? undefined : await mkdir(path, ...rest)),
    open: async (path: string, ...rest: never[]) => (isVirtual(path) ? openVirtual(path) : await open(path, ...rest)),
    readFile: async (path: string, ...rest: never[]) =>
      isVirtual(path) ? (mounted.get(path) ?? new Uint8Array()) : await readFile(path, ...rest),
    stat: async (path: string, ...rest: never[]) =>
      isVirtual(path) ? { size: mounted.get(path)?.length ?? 0 } : await stat(path, ...rest),
    unlink: async (path: string) => (isVirtual(path) ? void mounted.delete(path) : await unlink(path)),
  });
  // Named imports of these modules see the change too.
  syncBuiltinESMExports();
}

function contentOf(path: string): Uint8Array {
  const bytes = mounted.get(path);
  if (!bytes) throw Object.assign(new Error(`no file ${path}`), { code: "ENOENT" });
  return bytes;
}

/** The part of a file handle that a download needs. */
function openVirtual(path: string) {
  const all = mounted;
  all.set(path, new Uint8Array());
  const content = () => all.get(path) ?? new Uint8Array();
  return {
    writev: async (chunks: readonly Uint8Array[], position: number) => {
      const after = Buffer.concat([content().subarray(0, position), ...chunks]);
      all.set(path, after);
      return { bytesWritten: after.length - position };
    },
    read: async (into: Uint8Array, at: number, length: number, position: number) => {
      const bytes = content().subarray(position, position + length);
      into.set(bytes, at);
      return { bytesRead: bytes.length };
    },
    close: async () => {},
  };
}
