import { posix } from "node:path";

/** Where a cgroup hierarchy is mounted, and a process's cgroup in it. */
export interface CgroupHierarchy {
  readonly mountPoint: string;
  /** Relative to the mount point; begins with a slash. */
  readonly path: string;
}

/** `controller` is "" for cgroup v2. The formats are those of cgroups(7) and proc_pid_mountinfo(5). */
export function findCgroupHierarchy(controller: string, cgroups: string, mounts: string): CgroupHierarchy | undefined {
  const own = [...cgroups.matchAll(/^\d+:([^:\n]*):(.*)$/gm)].find(([, names = ""]) => names.split(",").includes(controller))?.[2];
  if (own === undefined) return undefined;
  for (const [, root = "", mountPoint = "", type, options = ""] of mounts.matchAll(
    /^\S+ \S+ \S+ (\S+) (\S+) .* - (cgroup2?) \S+ (\S+)$/gm,
  )) {
    const hasController = controller === "" ? type === "cgroup2" : type === "cgroup" && options.split(",").includes(controller);
    // A container's mount shows only the subtree below `root`.
    const path = posix.relative(unescaped(root), own);
    if (hasController && !path.startsWith("..")) return { mountPoint: unescaped(mountPoint), path: `/${path}` };
  }
  return undefined;
}

/** The kernel writes spaces and backslashes in mountinfo as octal escapes. */
function unescaped(path: string): string {
  return path.replace(/\\([0-7]{3})/g, (_, octal: string) => String.fromCharCode(Number.parseInt(octal, 8)));
}

/** An absolute path, followed by its ancestors. */
export function withAncestors(path: string): string[] {
  return path === "/" ? [path] : [path, ...withAncestors(posix.dirname(path))];
}
