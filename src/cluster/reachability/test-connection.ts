import { once } from "node:events";
import { connect } from "node:net";
import { errnoOf } from "../../base/index.ts";
import type { Cause } from "./paths.ts";

/** Opens a TCP connection and closes it. An abort of the signal is a timeout. Never rejects. */
export async function testConnection(host: string, port: number, signal: AbortSignal): Promise<"ok" | Cause> {
  if (!(port >= 1 && port <= 65_535)) return "refused";
  const socket = connect({ host, port, autoSelectFamily: true });
  try {
    await once(socket, "connect", { signal });
    return "ok";
  } catch (error) {
    return signal.aborted ? "timeout" : causeOf(error);
  } finally {
    socket.on("error", () => {}).destroy();
  }
}

function causeOf(error: unknown): Cause {
  const errno = errnoOf(error instanceof AggregateError ? error.errors.at(-1) : error);
  if (errno === "ECONNREFUSED" || errno === "ECONNRESET") return "refused";
  if (errno === "ETIMEDOUT") return "timeout";
  return errno === "ENOTFOUND" || errno?.startsWith("EAI_") ? "dns" : "no_route";
}
