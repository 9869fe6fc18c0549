import { spawn } from "node:child_process";
import { once } from "node:events";
import { tempDir } from "../base/temp-dir.ts";
import { until } from "../base/until.ts";

/** Runs a server in a temporary directory and waits until `isReady` resolves. Disposing the result kills it and removes its data. */
export async function startServerProcess(
  [program = "", ...args]: readonly string[],
  env: Readonly<Record<string, string>>,
  isReady: () => Promise<unknown>,
): Promise<AsyncDisposable> {
  const dir = await tempDir();
  const child = spawn(program, args, { cwd: dir.path, env: { HOME: dir.path, ...env }, stdio: ["ignore", "ignore", "pipe"] });
  let log = "";
  child.stderr.on("data", (chunk) => {
    log = (log + chunk).slice(-4000);
  });
  const exited = once(child, "exit");
  // The server must not outlive a test runner that exits early.
  const kill = () => void child.kill("SIGKILL");
  process.once("exit", kill);
  const stop = async () => {
    process.off("exit", kill);
    kill();
    await exited;
    await dir[Symbol.asyncDispose]();
  };
  const poll = async () => {
    if (child.exitCode !== null) throw new Error(`${program} ended with ${child.exitCode}: ${log}`);
    return await isReady().then(
      () => true,
      () => false,
    );
  };
  await until(`${program} is ready`, poll, 120_000).catch(async (error: unknown) => {
    await stop();
    throw error;
  });
  return { [Symbol.asyncDispose]: stop };
}
