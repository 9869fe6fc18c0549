import { type ChildProcess, fork } from "node:child_process";
import { join } from "node:path";
import { type Clock, packageRoot } from "../../base/index.ts";
import type { Config } from "../../config/index.ts";
import type { NodeAddresses } from "../gitaly-server.ts";

/** A message to a child process. The child exits immediately if it loses its IPC channel to the first process. */
export type ProcessCommand = { readonly type: "start"; readonly config: Config } | { readonly type: "drain" };

/** A message from a child process. */
export type ProcessReport =
  | { readonly type: "ready"; readonly addresses: NodeAddresses }
  | { readonly type: "failed"; readonly reason: string };

/** A process that runs one node. */
export interface NodeProcess {
  /** Resolves when the node can serve, and never if the process exits first. */
  readonly ready: Promise<NodeAddresses>;
  /** Resolves with the exit reason. */
  readonly exited: Promise<string>;
  /** Lets the node finish its calls and leave. */
  drain(): void;
  /** Terminates the process, by SIGKILL if it does not exit in time. */
  destroy(): void;
}

/** How long a process may take to close what it has open. */
const closeTimeoutMs = 1500;

const entry = join(packageRoot, "dist", "command", "process-main.js");

/** Starts a process of the built package that runs a node with this configuration. */
export function forkNode(config: Config, clock: Clock): NodeProcess {
  // The configuration may hold secrets, so it does not go through arguments, which every user of the machine can read.
  const child = fork(entry, [config.dataDir ?? ""], { serialization: "advanced", stdio: ["ignore", "ignore", "inherit", "ipc"] });
  let reason: string | undefined;
  const ready = new Promise<NodeAddresses>((resolve) => {
    child.on("message", (report: ProcessReport) => {
      if (report.type === "ready") resolve(report.addresses);
      else reason = report.reason;
    });
  });
  const exited = new Promise<string>((resolve) => {
    child.once("error", (error) => child.pid === undefined && resolve(error.message));
    child.once("exit", (code, signal) => resolve(reason ?? (signal === null ? `exit code ${code}` : `killed by ${signal}`)));
  });
  sendCommand(child, { type: "start", config });
  return {
    ready,
    exited,
    drain: () => sendCommand(child, { type: "drain" }),
    destroy: () => {
      if (child.connected) child.disconnect();
      const timer = clock.timer(closeTimeoutMs, () => child.kill("SIGKILL"));
      void exited.then(() => timer[Symbol.dispose]());
    },
  };
}

/** A process that has exited meanwhile gets no commands; `exited` reports that. */
function sendCommand(child: ChildProcess, message: ProcessCommand): void {
  if (child.connected) child.send(message, () => {});
}
