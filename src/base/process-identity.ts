import { readFileSync } from "node:fs";
import { errnoOf } from "./errors.ts";

/** Identifies a process even after its pid has been reused. */
export interface ProcessIdentity {
  readonly pid: number;
  /** Start time in the kernel's ticks; "" on platforms without `/proc`. */
  readonly startTime: string;
}

/** The identity of the process that has this pid now. */
export function identifyProcess(pid: number): ProcessIdentity {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    // The second field is the command in parentheses and may hold any character. The state is the third field, the start time the 22nd.
    const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    // A zombie keeps its pid until its parent reaps it.
    const isDead = fields[0] === "Z" || fields[0] === "X";
    return { pid, startTime: isDead ? "" : (fields[19] ?? "") };
  } catch {
    return { pid, startTime: "" };
  }
}

/** Reports whether the process is still running. A later process with the same pid does not match. */
export function isRunning(identity: ProcessIdentity): boolean {
  let hasPermission = true;
  try {
    process.kill(identity.pid, 0);
  } catch (error) {
    // EPERM: the pid belongs to another user's process, which may be a later one.
    if (errnoOf(error) !== "EPERM") return false;
    hasPermission = false;
  }
  const { startTime } = identifyProcess(identity.pid);
  return identity.startTime === "" || startTime === identity.startTime || (startTime === "" && !hasPermission);
}
