import type { Readable, Writable } from "node:stream";

/** A program with its arguments and environment. */
export interface SpawnRequest {
  /** An absolute path, or a name to search for in the PATH of `env`. */
  readonly file: string;
  readonly args: readonly string[];
  /** The complete environment. The child inherits nothing else. */
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** Runs the child at a low priority. Default false. */
  readonly background?: boolean;
  /** The child may leave processes behind that hold its output open. Its output is closed when the child itself exits. Default false. */
  readonly mayLeavePrograms?: boolean;
}

/** How a child ended. */
export interface ChildExit {
  /** Undefined if a signal ended the child, or if its end was not observed. */
  readonly code: number | undefined;
  readonly signal: string | undefined;
  /** The last 10,000 bytes of the child's stderr. */
  readonly stderr: string;
  /** Why the child did not start, or why its end was not observed. */
  readonly problem: string | undefined;
}

/**
 * How to end a child. `gentle` sends SIGTERM to the child's own children, so that the child reaps them and fails by itself; if it has none,
 * the child gets the signal. `terminate` and `kill` send SIGTERM and SIGKILL to the child's process group.
 */
export type EndStage = "gentle" | "terminate" | "kill";

/** A child with its standard streams. The caller destroys both streams. */
export interface SpawnedChild {
  /** `end()` closes the child's stdin. */
  readonly stdin: Writable;
  readonly stdout: Readable;
  /** Resolves once the child is reaped. Never rejects. */
  readonly exited: Promise<ChildExit>;
  end(stage: EndStage): void;
}

/** Starts children, each in its own process group. */
export interface Spawner extends AsyncDisposable {
  /** `onStderr` gets the first 64 KiB of the child's stderr while it runs. Errors: `git_failed`. */
  spawn(request: SpawnRequest, onStderr?: (chunk: Uint8Array) => void): Promise<SpawnedChild>;
}
