import { execFileSync } from "node:child_process";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { tempDir } from "./temp-dir.ts";

/** The reason why this machine cannot mount a small file system; undefined if it can. */
export function smallDiskMissing(): string | undefined {
  if (process.platform !== "linux" || process.getuid?.() !== 0) return "only root on Linux may mount a file system";
  try {
    execFileSync("unshare", ["--mount", "mount", "-t", "tmpfs", "tmpfs", "/mnt"], { stdio: "ignore" });
    return undefined;
  } catch {
    return "this machine does not let root mount a tmpfs";
  }
}

export interface SmallDisk extends AsyncDisposable {
  readonly path: string;
  resize(sizeBytes: number): void;
  setReadOnly(readOnly: boolean): void;
  /** Takes the disk away from its path, where an empty directory remains, or puts it back with all its files. */
  setMounted(mounted: boolean): void;
}

/** A real file system of `sizeBytes` with room for `maxFiles` files and directories, unmounted when disposed. */
export async function smallDisk(sizeBytes: number, maxFiles = 100_000): Promise<SmallDisk> {
  const dir = await tempDir();
  const disk = join(dir.path, "disk");
  const path = join(dir.path, "mounted");
  for (const point of [disk, path]) mkdirSync(point);
  const mount = (options: string) => execFileSync("mount", ["-t", "tmpfs", "-o", options, "tmpfs", disk]);
  mount(`size=${sizeBytes},nr_inodes=${maxFiles}`);
  let isMounted = false;
  const setMounted = (mounted: boolean) => {
    if (mounted !== isMounted) execFileSync(mounted ? "mount" : "umount", mounted ? ["--bind", disk, path] : ["-l", path]);
    isMounted = mounted;
  };
  setMounted(true);
  return {
    path,
    resize: (newSizeBytes) => mount(`remount,size=${newSizeBytes}`),
    setReadOnly: (readOnly) => mount(`remount,${readOnly ? "ro" : "rw"}`),
    setMounted,
    [Symbol.asyncDispose]: async () => {
      setMounted(false);
      execFileSync("umount", ["-l", disk]);
      await dir[Symbol.asyncDispose]();
    },
  };
}
