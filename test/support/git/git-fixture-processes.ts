import { readdirSync, readFileSync } from "node:fs";

/** Processes whose command line or environment contains `word`. Linux only. */
export function processesMentioning(word: string): string[] {
  const found: string[] = [];
  for (const name of readdirSync("/proc")) {
    if (!/^\d+$/.test(name) || Number(name) === process.pid) continue;
    try {
      const line = readFileSync(`/proc/${name}/cmdline`, "latin1").replaceAll("\0", " ");
      const environment = readFileSync(`/proc/${name}/environ`, "latin1");
      if (line.includes(word) || environment.includes(word)) found.push(`${name} ${line}`);
    } catch {
      // It has ended meanwhile.
    }
  }
  return found;
}

/** Descendants of this process that are `git`, have ended and are not reaped. */
export function defunctGit(): string[] {
  const parents = new Map<number, number>();
  const defunct = new Map<number, string>();
  for (const name of readdirSync("/proc")) {
    if (!/^\d+$/.test(name)) continue;
    try {
      const stat = readFileSync(`/proc/${name}/stat`, "latin1");
      const [, command = "", state, parent] = /^\d+ \((.*)\) (\S) (\d+) /s.exec(stat) ?? [];
      parents.set(Number(name), Number(parent));
      if (state === "Z" && command.startsWith("git")) defunct.set(Number(name), stat.slice(0, 60));
    } catch {
      // It has ended meanwhile.
    }
  }
  const isOurs = (pid: number | undefined): boolean => pid === process.pid || (pid !== undefined && isOurs(parents.get(pid)));
  return [...defunct].flatMap(([pid, line]) => (isOurs(pid) ? [line] : []));
}

/** Whether a process with this id exists. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return !/^\d+ \([^)]*\) Z/.test(readFileSync(`/proc/${pid}/stat`, "latin1"));
  } catch {
    return false;
  }
}
