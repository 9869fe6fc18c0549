import { lstat, rm, stat } from "node:fs/promises";
import { connect } from "node:net";
import { dirname } from "node:path";
import { CodedError, errnoOf } from "../../base/index.ts";

/** The maximum length of a Unix socket path that works on every system. */
const maxPathBytes = 103;

/**
 * Validates the path of a Unix socket and removes a stale one that a killed process has left there. Errors: `failed_precondition` if
 * another process listens there, `bad_config` if the path is another kind of file or cannot hold a socket.
 */
export async function prepareSocketPath(path: string): Promise<void> {
  const fields = { key: "socket_path", path };
  if (Buffer.byteLength(path) > maxPathBytes)
    throw new CodedError("bad_config", `the path of a Unix socket has at most ${maxPathBytes} bytes`, fields);
  // The system's error would not say whether the directory is missing.
  const directory = await stat(dirname(path)).catch(() => undefined);
  if (!directory?.isDirectory()) throw new CodedError("bad_config", "the directory of the Unix socket does not exist", fields);
  const found = await lstat(path).catch((error: unknown) => {
    if (errnoOf(error) === "ENOENT") return undefined;
    throw new CodedError("bad_config", "the Unix socket cannot be opened", { ...fields, errno: errnoOf(error) }, { cause: error });
  });
  if (!found) return;
  if (!found.isSocket()) throw new CodedError("bad_config", "the path of the Unix socket is taken by something else", fields);
  if (await isListening(path)) throw new CodedError("failed_precondition", "another process listens on the Unix socket", fields);
  await rm(path, { force: true });
}

function isListening(path: string): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect(path);
    socket.on("connect", () => {
      socket.destroy();
      resolve(true);
    });
    // Without a listener the connection is refused immediately. After any other error there may be one.
    socket.on("error", (error) => resolve(errnoOf(error) !== "ECONNREFUSED" && errnoOf(error) !== "ENOENT"));
  });
}
