import { readFileSync } from "node:fs";
import { cpus, loadavg } from "node:os";
import { performance } from "node:perf_hooks";
import type { Clock } from "../../base/index.ts";
import { type CpuQuota, readCpuQuotas } from "./cpu-quotas.ts";

/** How busy a node is, by what may be short: 0 is idle, 1 or more is full. */
export interface LoadFigures {
  /** Part of the processors' time that went into work of normal priority. */
  readonly processor: number;
  /** Programs that want a processor or wait for a disk, for each processor, as the system's load average counts them. */
  readonly runQueue: number;
  /** Part of the time in which this process ran its own code, which uses one processor at most. */
  readonly eventLoop: number;
  /** Programs that wait for a disk at this moment. */
  readonly disk: number;
  /** Children of git that serve calls. */
  readonly packs: number;
}

export interface LoadMeterDeps {
  readonly clock: Pick<Clock, "monotonic">;
  /** The children of git that serve calls now. */
  readonly packs: () => number;
  readonly machine?: Machine;
}

/** What the system says about itself. */
export interface Machine {
  /** All processors of the machine, for systems without /proc/stat. */
  readonly processors: number;
  /** Undefined if there is no such file. */
  readonly readFile: (path: string) => string | undefined;
  /** Milliseconds that the processors have worked and have been idle, since some time in the past. */
  readonly times: () => Times;
  /** The same for this process's own code. */
  readonly loopTimes: () => Times;
  /** The load average of the last minute. */
  readonly loadAverage: () => number;
}

interface Times {
  readonly busyMs: number;
  readonly idleMs: number;
}

/** From these counts on, a node is full. */
const full = { runQueuePerProcessor: 3, diskQueue: 8, packs: 64 };

const tickMs = 10;

/** Measures how busy the machine and this process are. */
export class LoadMeter {
  readonly #deps: LoadMeterDeps;
  readonly #machine: Machine;
  #last: Counters;

  constructor(deps: LoadMeterDeps) {
    this.#deps = deps;
    this.#machine = deps.machine ?? thisMachine;
    this.#last = this.#count();
  }

  /** The figures since the last call. */
  read(): LoadFigures {
    const last = this.#last;
    const now = this.#count();
    this.#last = now;
    return {
      processor: Math.max(busyPart(last.machine, now.machine), quotaPart(last, now)),
      // The load average is that of the whole machine, also in a container.
      runQueue: this.#machine.loadAverage() / now.processors / full.runQueuePerProcessor,
      eventLoop: busyPart(last.loop, now.loop),
      disk: now.waitingForDisk / full.diskQueue,
      packs: this.#deps.packs() / full.packs,
    };
  }

  #count(): Counters {
    const { processors, readFile, times, loopTimes } = this.#machine;
    const stat = readFile("/proc/stat");
    return {
      atMs: this.#deps.clock.monotonic(),
      processors: stat?.match(/^cpu\d+ /gm)?.length ?? processors,
      machine: (stat === undefined ? undefined : timesOfStat(stat)) ?? times(),
      loop: loopTimes(),
      waitingForDisk: Number(/^procs_blocked (\d+)$/m.exec(stat ?? "")?.[1] ?? 0),
      quotas: readCpuQuotas(readFile),
    };
  }
}

interface Counters {
  readonly atMs: number;
  readonly processors: number;
  readonly machine: Times;
  readonly loop: Times;
  readonly waitingForDisk: number;
  readonly quotas: readonly CpuQuota[];
}

function busyPart(last: Times, now: Times): number {
  const busyMs = now.busyMs - last.busyMs;
  const allMs = busyMs + now.idleMs - last.idleMs;
  return allMs > 0 ? Math.max(0, busyMs / allMs) : 0;
}

/** The used share of the tightest CPU quota. */
function quotaPart(last: Counters, now: Counters): number {
  if (now.atMs <= last.atMs) return 0;
  const shares = now.quotas.map(({ cgroup, cpus, usedMs }) => {
    const usedBeforeMs = last.quotas.find((quota) => quota.cgroup === cgroup)?.usedMs ?? usedMs;
    return (usedMs - usedBeforeMs) / (now.atMs - last.atMs) / cpus;
  });
  return Math.max(0, ...shares);
}

/** Work of low priority, such as compaction, makes room for calls, so it counts as idle time, like waits for a disk. */
function timesOfStat(stat: string): Times | undefined {
  const ticks = /^cpu +(\d+(?: \d+){7})/.exec(stat)?.[1]?.split(" ").map(Number);
  if (!ticks) return undefined;
  const [user = 0, nice = 0, system = 0, idle = 0, disk = 0, interrupts = 0, softInterrupts = 0, stolen = 0] = ticks;
  return { busyMs: (user + system + interrupts + softInterrupts + stolen) * tickMs, idleMs: (nice + idle + disk) * tickMs };
}

const thisMachine: Machine = {
  processors: Math.max(1, cpus().length),
  // These files are not on a disk, so reading them never waits.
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
