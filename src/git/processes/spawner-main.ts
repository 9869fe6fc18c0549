// A small process that starts and reaps git children for a node. Its argument is the path of the socket that it listens on.
import { rmSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { dirname } from "node:path";
import { ChildRun } from "./child-run.ts";
import { type HelperReport, type HelperRequest, spareShell } from "./spawner-protocol.ts";

const socketPath = process.argv[2] ?? "";
const runs = new Map<number, ChildRun>();
const sockets: Socket[] = [];
type StartRequest = Extract<HelperRequest, { type: "spawn" | "prepare" }>;
const spawns: StartRequest[] = [];
/** The children whose stderr the node wants while they run. */
const watched = new Set<number>();

function send(report: HelperReport): void {
  if (process.connected) process.send?.(report, undefined, undefined, () => {});
}

/** Connections come through the socket, requests through the IPC channel, both in order: the n-th pair of connections is for the n-th request. */
function startPairs(): void {
  for (;;) {
    const [stdin, stdout] = sockets;
    const [spawn] = spawns;
    // Nobody would end a child that starts after the node has gone.
    if (!stdin || !stdout || !spawn || !process.connected) return;
    sockets.splice(0, 2);
    spawns.shift();
    start(stdin, stdout, spawn);
  }
}

function start(stdin: Socket, stdout: Socket, message: StartRequest): void {
  const { id } = message;
  const isSpare = message.type === "prepare";
  try {
    const run = new ChildRun(isSpare ? spareShell : message.request, isSpare ? ["pipe", stdout, stdin, "pipe"] : [stdin, stdout, "pipe"], {
      onStderr: (chunk) => watched.has(id) && send({ type: "stderr", id, chunk: chunk.toString("latin1") }),
      onExit: (exit) => {
        runs.delete(id);
        watched.delete(id);
        exitWhenDone();
        send({ type: "exited", id, exit });
      },
    });
    if (run.process.pid !== undefined) {
      runs.set(id, run);
      if (!isSpare && message.wantsStderr) watched.add(id);
      send({ type: "started", id, pid: run.process.pid });
    }
  } catch (error) {
    const problem = (error as NodeJS.ErrnoException).code ?? "spawn failed";
    send({ type: "exited", id, exit: { code: undefined, signal: undefined, stderr: "", problem } });
  } finally {
    // The child has its own copies. These copies would keep the streams open after its end.
    stdin.destroy();
    stdout.destroy();
  }
}

/** If the spare shell has ended, the report of that is on its way. */
function runScript({ id, script, wantsStderr }: Extract<HelperRequest, { type: "run" }>): void {
  const control = runs.get(id)?.process.stdin;
  if (control && wantsStderr) watched.add(id);
  control?.on("error", () => {}).end(script);
}

const server = createServer({ pauseOnConnect: true, allowHalfOpen: true }, (socket) => {
  socket.on("error", () => {});
  sockets.push(socket);
  startPairs();
});

process.on("message", (message: HelperRequest) => {
  if (message.type === "end") runs.get(message.id)?.end(message.stage);
  else if (message.type === "run") runScript(message);
  else {
    spawns.push(message);
    startPairs();
  }
});

/** Exits after the last child, so that no child becomes an orphan. */
function exitWhenDone(): void {
  if (!process.connected && runs.size === 0) process.exit(0);
}

// The node has ended: no child may outlive it.
process.on("disconnect", () => {
  for (const run of runs.values()) run.end("kill");
  rmSync(dirname(socketPath), { recursive: true, force: true });
  exitWhenDone();
});

server.listen({ path: socketPath, backlog: 511 }, () => send({ type: "ready" }));
