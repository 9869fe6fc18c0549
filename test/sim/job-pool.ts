import { type ChildProcess, fork } from "node:child_process";
import { fileURLToPath } from "node:url";

/** Heap for a thousand views of a thousand members, which exceed the default limit. */
const heapMegabytes = 8192;

/** Runs jobs in order in `workers` processes of a program, which answers each message with a result. Reports each result as it arrives. */
export async function runJobs<Job extends object, Result>(
  program: URL,
  jobs: readonly Job[],
  workers: number,
  onResult: (result: Result) => void,
): Promise<void> {
  const waiting = [...jobs];
  await Promise.all(Array.from({ length: Math.min(workers, jobs.length) }, () => work(program, waiting, onResult)));
}

async function work<Job extends object, Result>(program: URL, waiting: Job[], onResult: (result: Result) => void): Promise<void> {
  // Under the test runner, a child needs the loader for TypeScript that this process has no use for.
  const loader = program.pathname.endsWith(".ts") && !process.execArgv.includes("tsx") ? ["--import", "tsx"] : [];
  const child = fork(fileURLToPath(program), {
    execArgv: [...process.execArgv, ...loader, `--max-old-space-size=${heapMegabytes}`, "--max-semi-space-size=64"],
  });
  try {
    for (let run = waiting.shift(); run; run = waiting.shift()) onResult(await ask(child, run));
  } finally {
    child.disconnect();
  }
}

function ask<Job extends object, Result>(child: ChildProcess, run: Job): Promise<Result> {
  return new Promise((resolve, reject) => {
    const onExit = (code: number | null) => reject(new Error(`a worker ended with ${code} in ${JSON.stringify(run)}`));
    child.once("exit", onExit);
    child.once("message", (result) => {
      child.off("exit", onExit);
      resolve(result as Result);
    });
    child.send(run);
  });
}
