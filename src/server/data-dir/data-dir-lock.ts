import { linkSync, mkdirSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import {
  CodedError,
  errnoOf,
  identifyProcess,
  isRunning,
  type ProcessIdentity,
  parseJson,
  type Random,
  randomHex,
  readFileIfExists,
} from "../../base/index.ts";

interface Holder extends ProcessIdentity {
  /** Name of the node, once it has one. */
  readonly node?: string;
  /** HOST:PORT of its gRPC listener, once it listens; "" if it is not part of a cluster that others can join. */
  readonly grpc?: string;
}

/** An exclusive lock on a data directory. If the holder is killed, the next node takes over the stale lock automatically. */
export interface DataDirLock extends Disposable {
  readonly dir: string;
  /** Adds the node's name and address to the lock file, for the error that other nodes report. */
  describe(node: string, grpc: string): void;
}

/** Creates `dir` if needed and locks it. Errors: `data_dir_in_use` with the holder, `failed_precondition` if `dir` cannot be written. */
export function lockDataDir(dir: string, random: Random): DataDirLock {
  const lockFile = join(dir, "lock");
  const self = identifyProcess(process.pid);
  const tempPath = () => join(dir, `lock.${process.pid}.${randomHex(random, 4)}`);
  const write = (holder: Holder): string => {
    const file = tempPath();
    try {
      writeFileSync(file, JSON.stringify(holder), { mode: 0o600 });
    } catch (error) {
      // A full disk leaves an empty file, and a service manager may retry the start many times.
      rmSync(file, { force: true });
      throw error;
    }
    return file;
  };

  let own: string;
  try {
    // The parent directories may be shared with other users.
    mkdirSync(dirname(dir), { recursive: true });
    mkdirSync(dir, { recursive: true, mode: 0o700 });
    own = write(self);
  } catch (error) {
    const fields = { dir, errno: errnoOf(error) };
    throw new CodedError("failed_precondition", "the data directory cannot be made or written; --data-dir names another", fields, {
      cause: error,
    });
  }
  try {
    while (!tryLink(own, lockFile)) removeStaleLock(lockFile, tempPath());
  } finally {
    rmSync(own, { force: true });
  }
  let held = true;
  return {
    dir,
    describe: (node, grpc) => {
      if (held) renameSync(write({ ...self, node, grpc }), lockFile);
    },
    [Symbol.dispose]: () => {
      if (held) rmSync(lockFile, { force: true });
      held = false;
    },
  };
}

function tryLink(from: string, to: string): boolean {
  try {
    linkSync(from, to);
    return true;
  } catch (error) {
    if (errnoOf(error) === "EEXIST") return false;
    throw error;
  }
}

/** Removes the lock of a process that is no longer running. Errors: `data_dir_in_use` if its holder is running. */
function removeStaleLock(lockFile: string, aside: string): void {
  const content = readFileIfExists(lockFile);
  if (content === undefined) return;
  const holder = parse(content);
  if (holder && isRunning(holder)) {
    throw new CodedError("data_dir_in_use", "another node uses the data directory", {
      pid: holder.pid,
      node: holder.node ?? "starting",
      ...(holder.grpc === undefined ? {} : { joinWith: holder.grpc && `gitaly serve --join-addr http://${holder.grpc}` }),
    });
  }
  try {
    renameSync(lockFile, aside);
  } catch (error) {
    if (errnoOf(error) === "ENOENT") return;
    throw error;
  }
  // Another node may have replaced the stale lock since it was read. Then a live lock was moved, so restore it.
  if (readFileIfExists(aside) !== content) tryLink(aside, lockFile);
  rmSync(aside, { force: true });
}

function parse(text: string): Holder | undefined {
  const value = parseJson(text) as Holder | null | undefined;
  return value && Number.isInteger(value.pid) && value.pid > 0 && typeof value.startTime === "string" ? value : undefined;
}
