import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import { confine } from "./resource-limits.ts";

/** Undefined if the file cannot be read. */
export type ReadFile = (path: string) => string | undefined;

/** What the kernel reports about cgroups. */
export interface KernelFiles {
  readonly read: ReadFile;
  /** Starts a child in these cgroups, as git is started, and returns its `/proc/self/cgroup`. */
  cgroupsOfChild(procsFiles: readonly string[]): Promise<string>;
}

const childTimeoutMs = 10_000;
const childMemoryBytes = 2 ** 28;

export const readKernelFile: ReadFile = (path) => {
  try {
    return readFileSync(path, "utf8");
  } catch {
    // Other systems lack these files, and a sandbox may hide them.
    return undefined;
  }
};

export const kernelFiles: KernelFiles = {
  read: readKernelFile,
  async cgroupsOfChild(procsFiles) {
    const { file, args } = confine({ file: "cat", args: ["/proc/self/cgroup"] }, childMemoryBytes, procsFiles);
    try {
      return (await promisify(execFile)(file, args, { timeout: childTimeoutMs, killSignal: "SIGKILL" })).stdout;
    } catch (error) {
      // The error's own message repeats the whole script.
      const { stderr, signal, code } = error as { readonly stderr?: string; readonly signal?: string; readonly code?: unknown };
      throw new Error(stderr?.trim().replaceAll("\n", "; ") || `a test process ended with ${signal ?? String(code)}`);
    }
  },
};
