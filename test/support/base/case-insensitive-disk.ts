import { execFileSync, spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { packageRoot } from "../../../src/base/index.ts";
import { tempDir } from "./temp-dir.ts";
import { until } from "./until.ts";

/** Debian's packages install modules for this interpreter only. */
const python = "/usr/bin/python3";

/** The reason why this machine cannot mount a case-insensitive file system; undefined if it can. */
export function caseInsensitiveDiskMissing(): string | undefined {
  if (process.getuid?.() !== 0 || !existsSync("/dev/fuse")) return "it needs root and FUSE";
  return spawnSync(python, ["-c", "import fusepy"]).status === 0 ? undefined : "python3-fusepy is not installed";
}

/** A FUSE file system that ignores case and Unicode normalization, for every process. It is unmounted when disposed. */
export async function caseInsensitiveDisk(): Promise<{ readonly path: string } & AsyncDisposable> {
  const dir = await tempDir();
  const [backing, path] = [join(dir.path, "backing"), join(dir.path, "mounted")];
  for (const each of [backing, path]) mkdirSync(each);
  const server = spawn(python, [join(packageRoot, "test/support/base/case-insensitive-fs.py"), backing, path], { stdio: "inherit" });
  const exited = once(server, "exit");
  await until("the file system is mounted", () => statSync(path).dev !== statSync(backing).dev);
  return {
    path,
    [Symbol.asyncDispose]: async () => {
      execFileSync("umount", ["--lazy", path]);
      server.kill("SIGKILL");
      await exited;
      await dir[Symbol.asyncDispose]();
    },
  };
}
