import { expect, test } from "vitest";
import { LoadMeter, type Machine } from "../../../../src/cluster/load/load-meter.ts";
import { SimClock } from "../../../support/base/sim-clock.ts";

/** The first lines of /proc/stat of a real machine. */
const stat = (cpu: string, blocked: number) => `cpu  ${cpu}
cpu0 4590799 213011 1084997 1139794 70446 0 30874 63104 0 0
cpu1 4585421 215300 1090212 1136211 71020 0 30112 62877 0 0
cpu2 4591004 212876 1083345 1140020 70133 0 30590 63001 0 0
cpu3 4588213 214122 1086678 1138954 70874 0 30721 62990 0 0
intr 1234 5 6
procs_running 3
procs_blocked ${blocked}
softirq 1 2 3
`;

function metered(files: Record<string, string>, more: Partial<Machine> = {}) {
  const clock = new SimClock();
  const given = { files, packs: 0, loop: { busyMs: 0, idleMs: 0 }, times: { busyMs: 0, idleMs: 0 } };
  const machine: Machine = {
    cpuCount: 1,
    readFile: (path) => given.files[path],
    times: () => given.times,
    loopTimes: () => given.loop,
    loadAverage: () => 6,
    ...more,
  };
  const meter = new LoadMeter({ clock, packs: () => given.packs, machine });
  return { clock, given, meter };
}

test("a machine is as busy as its processors were with work of normal priority, and its disk as programs wait for it", () => {
  const { given, meter } = metered({ "/proc/stat": stat("100 100 100 100 100 100 100 100 0 0", 0) });
  // Of 1000 ticks: 400 for work of normal priority, 100 for compaction, 300 idle, 200 waiting for a disk.
  given.files = { "/proc/stat": stat("300 200 200 400 300 150 150 100 0 0", 4) };
  given.packs = 16;
  given.loop = { busyMs: 300, idleMs: 100 };
  expect(meter.read()).toEqual({ processor: 0.4, runQueue: 0.5, eventLoop: 0.75, disk: 0.5, packs: 0.25 });
});

test("a container with a limit is as busy as that limit allows, however idle the machine is", async () => {
  const idle = stat("0 0 0 1000 0 0 0 0 0 0", 0);
  const files = (usedMs: number) => ({
    "/proc/stat": idle,
    "/sys/fs/cgroup/cpu.max": "150000 100000\n",
    "/sys/fs/cgroup/cpu.stat": `usage_usec ${usedMs * 1000}\nuser_usec 1\nsystem_usec 2\n`,
  });
  const { clock, given, meter } = metered(files(5000));
  await clock.advance(2000);
  given.files = files(5000 + 2700);
  expect(meter.read().processor).toBeCloseTo(0.9);
  given.files = { ...files(9000), "/sys/fs/cgroup/cpu.max": "max 100000\n" };
  await clock.advance(2000);
  expect(meter.read().processor).toBe(0);
});

test("without /proc, the figures come from what Node knows", () => {
  const { given, meter } = metered({});
  given.times = { busyMs: 600, idleMs: 200 };
  expect(meter.read()).toMatchObject({ processor: 0.75, runQueue: 2, disk: 0 });
  expect(meter.read()).toMatchObject({ processor: 0 });
});

test("this machine has figures", () => {
  const meter = new LoadMeter({ clock: new SimClock(), packs: () => 0 });
  for (const value of Object.values(meter.read())) expect(value).toBeGreaterThanOrEqual(0);
});
