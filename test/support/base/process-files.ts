import { readdirSync, readFileSync } from "node:fs";

/** What the system shows of all processes in the file of this name: their arguments or their environment. */
export function filesOfProcesses(name: "cmdline" | "environ"): string {
  return readdirSync("/proc")
    .filter((entry) => /^\d+$/.test(entry))
    .flatMap((pid) => {
      try {
        return readFileSync(`/proc/${pid}/${name}`, "latin1");
      } catch {
        // The process has ended, or belongs to somebody else.
        return [];
      }
    })
    .join("\n");
}
