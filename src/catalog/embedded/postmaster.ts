import { link, open, readFile, rename, rm, writeFile } from "node:fs/promises";
import { connect, createServer } from "node:net";
import { join } from "node:path";
import { type Clock, CodedError, type Random, startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { ensureDataDirectory } from "./data-directory.ts";
import { type Layout, readPostmaster } from "./layout.ts";
import { processInfo } from "./process-info.ts";
import type { Runner } from "./runner.ts";

export interface PostmasterDeps {
  readonly runner: Runner;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** Whether `pid` is this data directory's server, not an unrelated process that reuses the pid. */
async function isOurs(layout: Layout, pid: number): Promise<boolean> {
  const info = await processInfo(pid);
  return info !== undefined && /postgres/.test(info.command) && info.command.includes(layout.data);
}

/** Port of the running server. Undefined if no server runs or it is not ready. */
export async function runningPort(layout: Layout): Promise<number | undefined> {
  const postmaster = await readPostmaster(layout);
  if (!postmaster?.ready || !(await isOurs(layout, postmaster.pid))) return undefined;
  return (await accepts(postmaster.port)) ? postmaster.port : undefined;
}

/**
 * Returns the port of the data directory's server. Starts the server if needed, whatever a crash or a concurrent start
 * left behind, and retries until `signal` aborts. Errors: `database_unavailable`.
 */
export async function ensureRunning(layout: Layout, deps: PostmasterDeps, signal: AbortSignal): Promise<number> {
  await ensureDataDirectory(layout, deps);
  let problem = "";
  for (;;) {
    if (signal.aborted) {
      throw new CodedError("database_unavailable", "the embedded PostgreSQL does not start", { output: problem, hint: "set database.url" });
    }
    const port = await runningPort(layout);
    if (port !== undefined) return port;
    const postmaster = await readPostmaster(layout);
    if (postmaster && (await isOurs(layout, postmaster.pid))) {
      problem = "starting or recovering";
    } else {
      // The pid belongs to a dead or unrelated process. PostgreSQL itself would refuse to start while the pid is in use.
      if (postmaster) await removeStale(layout, postmaster.pid);
      problem = await start(layout, deps);
      if (problem === "") continue;
      deps.logger.debug("embedded database did not start at once", { output: problem });
    }
    await deps.clock.sleep(100 + deps.random.int(100), signal).catch(() => {});
  }
}

/** Removes the pid file if it still names `pid`: another process may have started a server since it was read. */
async function removeStale(layout: Layout, pid: number): Promise<void> {
  const file = join(layout.data, "postmaster.pid");
  const aside = `${file}.${process.pid}`;
  try {
    await rename(file, aside);
    if (Number((await readFile(aside, "utf8")).split("\n")[0]) !== pid) await link(aside, file);
  } catch {
    // Another process has removed or replaced the file. The caller reads it again.
  } finally {
    await rm(aside, { force: true });
  }
}

const stopTimeoutMs = 30_000;

/** Stops the server and waits until its process has ended. */
export async function stopServer(layout: Layout, deps: PostmasterDeps): Promise<void> {
  const postmaster = await readPostmaster(layout);
  if (!postmaster) return;
  const result = await deps.runner.run("pg_ctl", ["-D", layout.data, "-m", "fast", "-W", "stop"]);
  if (result.code !== 0) deps.logger.warn("cannot stop the embedded database", { output: result.output });
  using deadline = startDeadline(deps.clock, stopTimeoutMs);
  // `pg_ctl -w` would wait for the pid file to disappear, but the next server may already have written a new one.
  while ((await isOurs(layout, postmaster.pid)) && !deadline.signal.aborted) await deps.clock.sleep(20, deadline.signal).catch(() => {});
  if (deadline.signal.aborted) deps.logger.warn("embedded database did not stop", { pid: postmaster.pid });
}

async function start(layout: Layout, { runner }: PostmasterDeps): Promise<string> {
  const log = await open(layout.log, "a", 0o600);
  await log.close();
  await runner.handOver(layout.log);
  const result = await runner.run("pg_ctl", [
    ...["-D", layout.data, "-w", "-t", "10", "-l", layout.log],
    ...["-o", `-p ${await choosePort(layout)}`, "start"],
  ]);
  return result.code === 0 ? "" : result.output;
}

async function choosePort(layout: Layout): Promise<number> {
  const before = Number(await readFile(layout.portFile, "utf8").catch(() => ""));
  if (Number.isInteger(before) && before > 0 && (await bindBriefly(before).catch(() => 0)) === before) return before;
  const port = await bindBriefly(0);
  const temporary = `${layout.portFile}.${process.pid}`;
  await writeFile(temporary, `${port}\n`, { mode: 0o600 });
  await rename(temporary, layout.portFile);
  return port;
}

/** Listens on a port and closes it again. Returns the bound port. */
function bindBriefly(port: number): Promise<number> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.once("error", reject);
    server.listen(port, "127.0.0.1", () => {
      const bound = server.address() as { port: number };
      server.close(() => resolve(bound.port));
    });
  });
}

function accepts(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host: "127.0.0.1", port });
    socket.once("connect", () => {
      socket.destroy();
      resolve(true);
    });
    socket.once("error", () => resolve(false));
  });
}
