import { readFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { performance } from "node:perf_hooks";
import type { Clock } from "../../base/index.ts";
import { type CpuQuota, readCpuQuotas } from "./cpu-quotas.ts";

/** A node's load by resource: 0 is idle, 1 or more is saturated. */
export interface LoadFigures {
  /** Fraction of CPU time spent on work of normal priority. */
  readonly processor: number;
  /** Processes that are runnable or blocked on disk I/O, per CPU, as in the system's load average. */
  readonly runQueue: number;
  /** Event loop utilization of this process, which uses one CPU at most. */
  readonly eventLoop: number;
  /** Processes currently blocked on disk I/O. */
  readonly disk: number;
  /** Git child processes that serve calls. */
  readonly packs: number;
}

export interface LoadMeterDeps {
  readonly clock: Pick<Clock, "monotonic">;
  /** The number of git child processes currently serving calls. */
  readonly packs: () => number;
  readonly machine?: Machine;
}

/** The system's load statistics. */
export interface Machine {
  /** The machine's CPU count, for systems without /proc/stat. */
  readonly cpuCount: number;
  /** Undefined if there is no such file. */
  readonly readFile: (path: string) => string | undefined;
  /** Cumulative busy and idle CPU time, in milliseconds. */
  readonly times: () => Times;
  /** The same for this process's event loop. */
  readonly loopTimes: () => Times;
  /** The load average of the last minute. */
  readonly loadAverage: () => number;
}

interface Times {
  readonly busyMs: number;
  readonly idleMs: number;
}

/** The counts at which a node is saturated. */
const saturation = { runQueuePerCpu: 3, diskQueue: 8, packs: 64 };

const tickMs = 10;

/** Measures the load of the machine and of this process. */
export class LoadMeter {
  readonly #deps: LoadMeterDeps;
  readonly #machine: Machine;
  #last: Counters;

  constructor(deps: LoadMeterDeps) {
    this.#deps = deps;
    this.#machine = deps.machine ?? thisMachine;
    this.#last = this.#readCounters();
  }

  /** The figures since the last call. */
  read(): LoadFigures {
    const last = this.#last;
    const now = this.#readCounters();
    this.#last = now;
    return {
      processor: Math.max(utilization(last.machine, now.machine), quotaUtilization(last, now)),
      // The load average is that of the whole machine, also in a container.
      runQueue: this.#machine.loadAverage() / now.cpuCount / saturation.runQueuePerCpu,
      eventLoop: utilization(last.loop, now.loop),
      disk: now.waitingForDisk / saturation.diskQueue,
      packs: this.#deps.packs() / saturation.packs,
    };
  }

  #readCounters(): Counters {
    const { cpuCount, readFile, times, loopTimes } = this.#machine;
    const stat = readFile("/proc/stat");
    return {
      atMs: this.#deps.clock.monotonic(),
      cpuCount: stat?.match(/^cpu\d+ /gm)?.length ?? cpuCount,
      machine: (stat === undefined ? undefined : timesOfStat(stat)) ?? times(),
      loop: loopTimes(),
      waitingForDisk: Number(/^procs_blocked (\d+)$/m.exec(stat ?? "")?.[1] ?? 0),
      quotas: readCpuQuotas(readFile),
    };
  }
}

interface Counters {
  readonly atMs: number;
  readonly cpuCount: number;
  readonly machine: Times;
  readonly loop: Times;
  readonly waitingForDisk: number;
  readonly quotas: readonly CpuQuota[];
}

function utilization(last: Times, now: Times): number {
  const busyMs = now.busyMs - last.busyMs;
  const allMs = busyMs + now.idleMs - last.idleMs;
  return allMs > 0 ? Math.max(0, busyMs / allMs) : 0;
}

/** The used share of the tightest CPU quota. */
function quotaUtilization(last: Counters, now: Counters): number {
  if (now.atMs <= last.atMs) return 0;
  const shares = now.quotas.map(({ cgroup, cpus, usedMs }) => {
    const usedBeforeMs = last.quotas.find((quota) => quota.cgroup === cgroup)?.usedMs ?? usedMs;
    return (usedMs - usedBeforeMs) / (now.atMs - last.atMs) / cpus;
  });
  return Math.max(0, ...shares);
}

/** Low-priority work, such as compaction, yields to calls, so it counts as idle time, like iowait. */
function timesOfStat(stat: string): Times | undefined {
  const ticks = /^cpu +(\d+(?: \d+){7})/.exec(stat)?.[1]?.split(" ").map(Number);
  if (!ticks) return undefined;
  const [user = 0, nice = 0, system = 0, idle = 0, disk = 0, interrupts = 0, softInterrupts = 0, stolen = 0] = ticks;
  return { busyMs: (user + system + interrupts + softInterrupts + stolen) * tickMs, idleMs: (nice + idle + disk) * tickMs };
}

const thisMachine: Machine = {
  cpuCount: Math.max(1, cpus().length),
  // These files are not on a disk, so reading them never blocks.
  readFile: (path) => {
    try {
      return readFileSync(path, "latin1");
    } catch {
      return undefined;
    }
  },
  times: () => {
    const all = cpus().map(({ times }) => times);
    return {
      busyMs: all.reduce((sum, { user, sys, irq }) => sum + user + sys + irq, 0),
      idleMs: all.reduce((sum, { idle, nice }) => sum + idle + nice, 0),
    };
  },
  loopTimes: () => {
    const { active, idle } = performance.eventLoopUtilization();
    return { busyMs: active, idleMs: idle };
  },
  loadAverage: () => loadavg()[0] ?? 0,
};
