import { type AddressInfo, createServer, type Socket } from "node:net";
import { CodedError } from "../../../src/base/index.ts";
import type { GitSessions } from "../../../src/repository/index.ts";

export interface GitDaemonFront extends AsyncDisposable {
  /** `git://HOST:PORT` */
  readonly url: string;
  /** The errors with which conversations ended, the oldest first. */
  readonly errors: unknown[];
}

/** Lets stock git have its conversations over plain TCP, as with `git daemon`. That is the same as over SSH but for the first packet. */
export async function startGitDaemonFront(sessions: GitSessions): Promise<GitDaemonFront> {
  const errors: unknown[] = [];
  const sockets = new Set<Socket>();
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    sockets.add(socket);
    const controller = new AbortController();
    socket
      .on("error", () => {})
      .on("close", () => {
        sockets.delete(socket);
        controller.abort(new CodedError("cancelled", "the client went away"));
      });
    converse(sessions, socket, controller.signal)
      .catch((error: unknown) => errors.push(error))
      .finally(() => socket.end(() => socket.destroy()));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  return {
    url: `git://127.0.0.1:${(server.address() as AddressInfo).port}`,
    errors,
    [Symbol.asyncDispose]: async () => {
      for (const socket of sockets) socket.destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

async function converse(sessions: GitSessions, socket: Socket, signal: AbortSignal): Promise<void> {
  const stdin = socket.iterator({ destroyOnReturn: false }) as AsyncIterableIterator<Buffer>;
  let start = Buffer.alloc(0);
  while (start.length < 4 || start.length < lengthOf(start)) start = Buffer.concat([start, (await stdin.next()).value]);
  const [command = "", , , ...extra] = start.toString("latin1", 4, lengthOf(start)).split("\0");
  const [service, path = ""] = command.split(" /");
  const gitProtocol = extra.find((word) => word.startsWith("version=")) ?? "";
  const request = { name: { storageName: "default", relativePath: path }, gitProtocol, signal, caller: { user: "ann" } };
  const rest = (async function* () {
    yield start.subarray(lengthOf(start));
    yield* stdin;
  })();
  const method = { "git-upload-pack": "uploadPack", "git-receive-pack": "receivePack", "git-upload-archive": "uploadArchive" }[
    service as "git-upload-pack"
  ] as keyof GitSessions;
  for await (const { to, bytes } of await sessions[method](request, rest)) if (to === "stdout") socket.write(bytes);
}

function lengthOf(packet: Buffer): number {
  return Number.parseInt(packet.toString("latin1", 0, 4), 16);
}
