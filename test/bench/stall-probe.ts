import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

/** The environment for a node that records its stalls in `dir`. It measures CPU time, which other processes on the machine do not inflate. */
export function stallProbe(dir: string): Record<string, string> {
  const code = `
    import { appendFileSync, readFileSync } from "node:fs";
    delete process.env.NODE_OPTIONS;
    const cpuMs = () => parseInt(readFileSync("/proc/thread-self/schedstat", "latin1")) / 1e6;
    let last = cpuMs();
    setInterval(() => {
      const now = cpuMs();
      if (now - last > 1) appendFileSync(${JSON.stringify(join(dir, "stalls"))}, now - last + "\\n");
      last = now;
    }, 5).unref();`;
  return { NODE_OPTIONS: `--import=data:text/javascript;base64,${Buffer.from(code).toString("base64")}` };
}

/** The most CPU time that the node's main thread took between two timer ticks, since the last call. At least 1 ms. */
export function takeLongestStallMs(dir: string): number {
  const file = join(dir, "stalls");
  const stalls = readFileSync(file, "latin1").split("\n");
  writeFileSync(file, "");
  return stalls.reduce((longest, ms) => Math.max(longest, Number(ms)), 1);
}
