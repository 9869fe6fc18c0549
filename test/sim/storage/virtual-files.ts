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
  write(text: string): string {
    const path = this.newPath();
    this.#files.set(path, Buffer.from(text, "latin1"));
    return path;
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
  const { open, readFile, stat, unlink } = files;
  const isVirtual = (path: unknown): path is string => typeof path === "string" && path.startsWith(root);
  Object.assign(fs, {
    createReadStream: (path: string, ...rest: never[]) =>
      isVirtual(path) ? [mounted.get(path) ?? new Uint8Array()] : createReadStream(path, ...rest),
  });
  Object.assign(files, {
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
