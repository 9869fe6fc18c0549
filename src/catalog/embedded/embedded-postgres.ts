import { mkdir, readdir, readFile, realpath, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import pg from "pg";
import {
  abortable,
  type Clock,
  CodedError,
  neverAborted,
  type Random,
  randomHex,
  sharedAbortController,
  startDeadline,
  systemClock,
  systemRandom,
} from "../../base/index.ts";
import { type Logger, silentLogger } from "../../observability/index.ts";
import { type MonitorDeps, PeriodicTask } from "../../tasks/index.ts";
import { locateBinaries } from "./binaries.ts";
import { databaseUser, readPassword } from "./data-directory.ts";
import { type Layout, layoutOf } from "./layout.ts";
import { ensureRunning, type PostmasterDeps, runningPort, stopServer } from "./postmaster.ts";
import { processInfo } from "./process-info.ts";
import { createRunner, type RunAs } from "./runner.ts";

export interface EmbeddedPostgresOptions {
  /** Directory that the nodes of one host share. Created if missing. */
  readonly dir: string;
  /** Time limit for set-up, start and recovery. Default 60000 ms. */
  readonly startTimeoutMs?: number;
  /** Interval at which the server is checked, and restarted if it is down. Default 1000 ms. */
  readonly watchIntervalMs?: number;
  /** Account that runs the server if this process is root. Default "auto". */
  readonly runAs?: RunAs;
}

/** Collaborators; each has a default. */
export interface EmbeddedPostgresDeps extends MonitorDeps {
  readonly clock?: Clock;
  readonly random?: Random;
  readonly logger?: Logger;
}

/** A server that the processes of one host share. The last process that disposes it stops it. */
export interface EmbeddedPostgres extends AsyncDisposable {
  readonly directory: string;
  /** Connection URL, including the password. Never log it. */
  url(): string;
}

const databaseName = "gitaly";
// Advisory lock that serializes attaching and stopping across processes. A crash closes its connection and so releases it.
const attachLock = 0x6769_7461;

/**
 * Attaches to the embedded server of a directory, and sets it up and starts it if needed. Any number of processes may
 * call this concurrently. Errors: `database_unavailable`, also if `signal` aborts; a server without users is then
 * stopped.
 */
export async function startEmbeddedPostgres(
  options: EmbeddedPostgresOptions,
  deps: EmbeddedPostgresDeps = {},
  signal: AbortSignal = neverAborted,
): Promise<EmbeddedPostgres> {
  const { clock = systemClock, random = systemRandom, logger = silentLogger } = deps;
  await mkdir(options.dir, { recursive: true, mode: 0o700 });
  // A running server is recognized by the path on its command line, so all processes must spell the path alike.
  const layout = layoutOf(await realpath(options.dir));
  const runner = await createRunner(await locateBinaries(), layout.root, options.runAs ?? "auto");
  const launcher: PostmasterDeps = { runner, clock, random, logger };
  using deadline = startDeadline(clock, options.startTimeoutMs ?? 60_000, signal);
  try {
    const note = await attachUnderLock(layout, launcher, deadline.signal);
    return watchServer(layout, note, options.watchIntervalMs ?? 1000, { ...launcher, tasks: deps.tasks }, await readPassword(layout));
  } catch (error) {
    await stopUnused(layout, launcher, () => countUsers(layout)).catch((cause) =>
      logger.debug("embedded database not stopped after a failed start", { cause }),
    );
    throw error;
  }
}

/** Stops the server if `usersLeft` returns 0. Holds the lock, so that no other process attaches meanwhile. */
async function stopUnused(layout: Layout, deps: PostmasterDeps, usersLeft: () => Promise<number>): Promise<void> {
  const port = await runningPort(layout);
  if (port === undefined) return;
  await underLock(port, await readPassword(layout), deps.clock, async () => {
    if ((await usersLeft()) === 0) await stopServer(layout, deps);
  });
}

/** Restarts the server whenever it is down, until the result is disposed. */
function watchServer(
  layout: Layout,
  note: { name: string; port: number },
  intervalMs: number,
  deps: PostmasterDeps & MonitorDeps,
  password: string,
): EmbeddedPostgres {
  const restartIfDown = async (signal: AbortSignal) => {
    if ((await runningPort(layout)) !== undefined) return;
    const port = await ensureRunning(layout, deps, signal);
    deps.logger.warn("embedded database restarted", { port, moved: port !== note.port });
    note.port = port;
  };
  const stop = sharedAbortController();
  const failureLog = { level: "error", message: "cannot restart the embedded database" } as const;
  const watch = new PeriodicTask({ name: "embedded_database", intervalMs, work: restartIfDown, failureLog }, deps).run(stop.signal);
  const dispose = async () => {
    stop.abort();
    await watch;
    const leave = () => detach(layout, note.name);
    await stopUnused(layout, deps, leave).catch((error) => deps.logger.warn("cannot detach from the embedded database", { error }));
    await leave();
  };
  let disposed: Promise<void> | undefined;
  return {
    directory: layout.root,
    url: () => `postgres://${databaseUser}:${password}@127.0.0.1:${note.port}/${databaseName}`,
    [Symbol.asyncDispose]: () => {
      disposed ??= dispose();
      return disposed;
    },
  };
}

async function attachUnderLock(layout: Layout, deps: PostmasterDeps, signal: AbortSignal): Promise<{ name: string; port: number }> {
  for (;;) {
    const port = await ensureRunning(layout, deps, signal);
    const password = await readPassword(layout);
    try {
      return await underLock(port, password, deps.clock, async (client) => {
        const { rowCount } = await client.query("SELECT 1 FROM pg_database WHERE datname = $1", [databaseName]);
        if (rowCount === 0) await client.query(`CREATE DATABASE ${databaseName}`);
        return { name: await attach(layout, deps.random), port };
      });
    } catch (error) {
      // Its last user may be stopping the server, or the server is still recovering.
      deps.logger.debug("embedded database is not ready for a new user", { error });
      if (isRefusal(error))
        throw new CodedError("database_unavailable", "the embedded database refuses its own password", {}, { cause: error });
    }
    await deps.clock.sleep(50 + deps.random.int(100), signal).catch(() => {});
  }
}

function isRefusal(error: unknown): boolean {
  return ["28P01", "28000"].includes(String((error as { code?: unknown }).code));
}

/** Runs `work` while it holds the lock, so that no other process attaches or stops the server. */
async function underLock<T>(port: number, password: string, clock: Clock, work: (client: pg.Client) => Promise<T>): Promise<T> {
  const client = new pg.Client({
    host: "127.0.0.1",
    port,
    user: databaseUser,
    password,
    database: "postgres",
    connectionTimeoutMillis: 5000,
    lock_timeout: 35_000,
    query_timeout: 40_000,
    application_name: "gitaly-attach",
  });
  client.on("error", () => {});
  try {
    await client.connect();
    await client.query("SELECT pg_advisory_lock($1)", [attachLock]);
    return await work(client);
  } finally {
    using patience = startDeadline(clock, 1000);
    await abortable(client.end(), patience.signal).catch(() => {});
  }
}

/** Writes a note that this process uses the server. Returns the note's file name. */
async function attach(layout: Layout, random: Random): Promise<string> {
  await mkdir(layout.attached, { recursive: true, mode: 0o700 });
  const name = `${process.pid}.${randomHex(random, 4)}`;
  const info = await processInfo(process.pid);
  await writeFile(join(layout.attached, name), info?.startedAt ?? "", { mode: 0o600 });
  return name;
}

/** Removes this process's note. Returns the number of remaining users. */
async function detach(layout: Layout, name: string): Promise<number> {
  await rm(join(layout.attached, name), { force: true });
  return await countUsers(layout);
}

/** Counts the processes that use the server. Removes the notes of processes that died. */
async function countUsers(layout: Layout): Promise<number> {
  let left = 0;
  for (const other of await readdir(layout.attached).catch(() => [])) {
    const info = await processInfo(Number.parseInt(other, 10));
    const startedAt = await readFile(join(layout.attached, other), "utf8").catch(() => undefined);
    if (info && startedAt !== undefined && (startedAt === "" || startedAt === info.startedAt)) left++;
    else await rm(join(layout.attached, other), { force: true });
  }
  return left;
}
