import { connect, createServer, type Socket } from "node:net";

/** A proxy for a port of this host that can be interrupted. */
export interface TcpFront extends AsyncDisposable {
  readonly port: number;
  /** Number of connections accepted so far. */
  readonly accepted: number;
  /** Number of sockets that are open, on both sides. */
  readonly open: number;
  /** Nothing passes in either direction from now on. Connections stay open, and new ones are accepted. */
  swallow(): void;
  /** Everything passes again. Connections that were open meanwhile are cut. */
  pass(): void;
  /** Cuts all open connections. */
  cut(): void;
  /** New connections lead to another port from now on. Open ones stay where they are. */
  lead(port: number): void;
  /** The next new connections are closed at once. */
  refuse(count: number): void;
}

const lateMs = 1000;

/** How a front treats passing data. */
export interface TcpFrontOptions {
  /** Changes what the server sends. */
  readonly rewrite?: (chunk: Buffer) => Buffer;
  /** Number of trailing bytes of a chunk that are delayed. */
  readonly late?: (chunk: Buffer) => number;
  /** Where it listens. Default: on loopback. */
  readonly host?: string;
  /** Called with the client's data before it is passed on. */
  readonly onHeard?: (chunk: Buffer) => void;
}

/** Starts a front for a port of loopback. */
export async function startTcpFront(
  port: number,
  { rewrite = (chunk: Buffer) => chunk, late, onHeard, host = "127.0.0.1" }: TcpFrontOptions = {},
): Promise<TcpFront> {
  const sockets = new Set<Socket>();
  let target = port;
  let swallowing = false;
  let accepted = 0;
  let refusals = 0;
  const keep = (socket: Socket) => {
    sockets.add(socket);
    socket.on("error", () => socket.destroy());
    socket.on("close", () => sockets.delete(socket));
    return socket;
  };
  const server = createServer((incoming) => {
    accepted++;
    keep(incoming);
    if (refusals > 0) {
      refusals--;
      incoming.destroy();
      return;
    }
    if (swallowing) return;
    const outgoing = keep(connect(target, "127.0.0.1"));
    for (const [from, to] of [
      [incoming, outgoing],
      [outgoing, incoming],
    ] as const) {
      from.on("data", (chunk) => {
        if (swallowing) return;
        if (from === incoming) {
          onHeard?.(chunk);
          if (!to.destroyed) to.write(chunk);
          return;
        }
        const said = rewrite(chunk);
        const atOnce = said.length - (late?.(said) ?? 0);
        if (atOnce > 0) to.write(said.subarray(0, atOnce));
        if (atOnce < said.length) setTimeout(() => to.write(said.subarray(atOnce)), lateMs);
      });
      from.on("close", () => to.destroy());
    }
  });
  await new Promise<void>((resolve) => server.listen(0, host, resolve));
  const cut = () => {
    for (const socket of sockets) socket.destroy();
  };
  return {
    port: (server.address() as { port: number }).port,
    get accepted() {
      return accepted;
    },
    get open() {
      return sockets.size;
    },
    swallow: () => {
      swallowing = true;
    },
    pass: () => {
      swallowing = false;
      cut();
    },
    cut,
    lead: (other) => {
      target = other;
    },
    refuse: (count) => {
      refusals = count;
    },
    [Symbol.asyncDispose]: () => {
      cut();
      return new Promise((resolve) => server.close(() => resolve()));
    },
  };
}
