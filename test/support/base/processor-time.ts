import { readdirSync, readFileSync } from "node:fs";

/** Processor time of a process and of its children that have ended, in milliseconds. The kernel counts in steps of 10 ms. */
export function processorMs(pid: number): number {
  return ticksOf(`/proc/${pid}/stat`).reduce((sum, ticks) => sum + ticks * 10, 0);
}

/** Processor time of a process's threads in milliseconds, exact to a microsecond. Leaves out its children, and threads that have ended. */
export function preciseProcessorMs(pid: number): number {
  const threads = readdirSync(`/proc/${pid}/task`);
  return threads.reduce(
    (sum, thread) => sum + Number(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, "latin1").split(" ")[0]) / 1e6,
    0,
  );
}

/** The part of {@link processorMs} that the process has used itself. */
export function ownProcessorMs(pid: number): number {
  const [user = 0, system = 0] = ticksOf(`/proc/${pid}/stat`);
  return (user + system) * 10;
}

/** Processor time of the thread that runs a process's JavaScript, in the same steps. */
export function mainThreadMs(pid: number): number {
  const [user = 0, system = 0] = ticksOf(`/proc/${pid}/task/${pid}/stat`);
  return (user + system) * 10;
}

/** Own user and system time, and that of the children that have ended. */
function ticksOf(file: string): readonly number[] {
  const stat = readFileSync(file, "latin1");
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return fields.slice(11, 15).map(Number);
}

/** The same with the children that still run, and theirs. */
export function treeProcessorMs(pid: number): number {
  const own = processorMs(pid);
  try {
    const children = readFileSync(`/proc/${pid}/task/${pid}/children`, "latin1").split(" ").filter(Boolean);
    return children.reduce((sum, child) => sum + treeProcessorMs(Number(child)), own);
  } catch {
    // A child has ended meanwhile, and its parent has its time now. If the process itself has ended, this throws.
    return treeProcessorMs(pid);
  }
}
