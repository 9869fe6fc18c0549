import { availableParallelism, totalmem } from "node:os";
import { posix } from "node:path";
import { findCgroupHierarchy, withAncestors } from "../../base/index.ts";
import { type ReadFile, readKernelFile } from "./kernel-files.ts";

/** What the default limits depend on. */
export interface Machine {
  readonly cores: number;
  readonly memoryBytes: number;
  /** The memory limit of the container or service. `Infinity` if it has none. */
  readonly limitBytes: number;
}

/** The defaults of `git.max_processes`, `git.max_process_bytes` and `storage.compactions`. */
export interface DefaultLimits {
  readonly maxChildren: number;
  readonly maxProcessBytes: number;
  readonly compactions: number;
}

const mebibyte = 2 ** 20;
const gibibyte = 2 ** 30;

/**
 * The defaults for each of `processes` nodes that share a machine. A memory limit lowers them, because Kubernetes kills all processes of a
 * container that exceeds it. On a plain machine the kernel kills only the largest git process.
 */
export function defaultLimits(processes = 1, { cores, memoryBytes, limitBytes }: Machine = readMachine()): DefaultLimits {
  const shareBytes = limitBytes < memoryBytes ? limitBytes / processes : Number.POSITIVE_INFINITY;
  return {
    maxChildren: Math.max(8, Math.min(64, Math.floor(shareBytes / (128 * mebibyte)))),
    // Below 1 GiB, the quarter that a diff or a merge gets would refuse requests that fit in the container.
    maxProcessBytes: Math.max(gibibyte, Math.floor(Math.min(memoryBytes, limitBytes) / 2)),
    compactions: Math.max(1, Math.floor(Math.min(cores / 4 / processes, shareBytes / (4 * gibibyte)))),
  };
}

/** The lowest memory limit of this process's cgroup and its ancestors. `process.constrainedMemory` ignores the ancestors. */
export function readMemoryLimit(readFile: ReadFile): number {
  const [cgroups = "", mounts = ""] = ["/proc/self/cgroup", "/proc/self/mountinfo"].map(readFile);
  const limitsIn = (controller: string, files: readonly string[]) => {
    const hierarchy = findCgroupHierarchy(controller, cgroups, mounts);
    const dirs = hierarchy ? withAncestors(hierarchy.path).map((path) => posix.join(hierarchy.mountPoint, path)) : [];
    return dirs.flatMap((dir) => files.map((file) => Number(readFile(posix.join(dir, file)))));
  };
  // Without a limit, v2 has the word `max`.
  return Math.min(
    ...[...limitsIn("", ["memory.max", "memory.high"]), ...limitsIn("memory", ["memory.limit_in_bytes"])].filter((n) => n > 0),
  );
}

function readMachine(): Machine {
  return { cores: availableParallelism(), memoryBytes: totalmem(), limitBytes: readMemoryLimit(readKernelFile) };
}
