import { expect, test } from "vitest";
import { defaultLimits, readMemoryLimit } from "../../../../src/git/processes/default-limits.ts";

const GiB = 2 ** 30;

test.each([
  ["a small machine", 1, 2, 1, Infinity, [64, 1, 1]],
  ["a large machine", 1, 64, 32, Infinity, [64, 16, 16]],
  ["a limit above the machine's memory", 1, 64, 32, 2 ** 33, [64, 16, 16]],
  ["a large container", 1, 16, 256, 64, [64, 32, 4]],
  ["a container of 4 GiB on a large machine", 1, 64, 256, 4, [32, 2, 1]],
  ["a tiny container", 1, 64, 256, 0.25, [8, 1, 1]],
  ["four processes on a machine", 4, 64, 32, Infinity, [64, 16, 4]],
  ["four processes in a container", 4, 64, 256, 16, [32, 8, 1]],
])("the default limits for %s", (_name, processes, cores, memory, limit, expected) => {
  const limits = defaultLimits(processes, { cores, memoryBytes: memory * GiB, limitBytes: limit * GiB });
  expect([limits.maxChildren, limits.maxProcessBytes / GiB, limits.compactions]).toEqual(expected);
});

const v2 = { "/proc/self/cgroup": "0::/unit/node\n", "/proc/self/mountinfo": "1 1 0:1 / /cg rw - cgroup2 cgroup2 rw\n" };
const v1 = { "/proc/self/cgroup": "4:memory:/docker/a\n", "/proc/self/mountinfo": "1 1 0:1 /docker/a /cg rw - cgroup cgroup rw,memory\n" };

test.each([
  ["an ancestor in v2", { ...v2, "/cg/unit/node/memory.max": "max\n", "/cg/unit/memory.max": "2000\n", "/cg/memory.max": "3000\n" }, 2000],
  ["a container in v1", { ...v1, "/cg/memory.limit_in_bytes": "4000\n" }, 4000],
  ["a system without cgroups", {}, Infinity],
])("the memory limit of %s", (_name, files: Record<string, string>, expected) => {
  expect(readMemoryLimit((path) => files[path])).toBe(expected);
});
