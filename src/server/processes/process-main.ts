// A child process of `gitaly serve --processes N`: runs one node for as long as the first process lives.
import { CodedError, neverAborted, setV8Flags, systemClock } from "../../base/index.ts";
import { forgetPort } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { createServer } from "../create-server.ts";
import type { GitalyServer } from "../gitaly-server.ts";
import type { ProcessCommand, ProcessReport } from "./node-process.ts";

/** How long the node may take to close once the first process is gone. */
const closeTimeoutMs = 2000;

let server: Promise<GitalyServer> | undefined;

setV8Flags();
process.on("message", (command: ProcessCommand) => {
  if (command.type === "drain") drain();
  else void run(command.config);
});
// A Ctrl-C in the terminal, and some service managers, signal all processes.
process.on("SIGTERM", drain).on("SIGINT", drain);
process.on("disconnect", () => {
  systemClock.timer(closeTimeoutMs, () => process.exit(1));
  server?.then((node) => node.destroy()).catch(() => {});
});
// The node must outlive a reader of its log that stops early.
process.stderr.on("error", () => {});

async function run(config: Config): Promise<void> {
  try {
    const [first] = config.joinAddrs;
    // If the first process now has a port that was this one's, the node would mistake the join address for its own.
    if (config.dataDir !== undefined && first) forgetPort(config.dataDir, first.port);
    server = createServer(config);
    const node = await server;
    // If the start fails, `closed` says why.
    node.whenReady(neverAborted).then(
      () => report({ type: "ready", addresses: addressesOf(node) }),
      () => {},
    );
    await node.closed;
    process.exit(0);
  } catch (error) {
    await report({ type: "failed", reason: explain(error) });
    process.exit(1);
  }
}

function drain(): void {
  server?.then((node) => node.drain()).catch(() => {});
}

function addressesOf({ info: { node, grpc, http, gossip } }: GitalyServer) {
  return { node, grpc, http, gossip };
}

/** Resolves when the first process has the message, or is gone. */
function report(message: ProcessReport): Promise<void> {
  return new Promise((resolve) => {
    if (process.connected) process.send?.(message, undefined, undefined, () => resolve());
    else resolve();
  });
}

function explain(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  const details = CodedError.is(error) ? Object.values(error.fields).filter((value) => typeof value === "string" && value !== "") : [];
  return details.length === 0 ? message : `${message} (${details.join(", ")})`;
}
