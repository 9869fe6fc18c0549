import type pg from "pg";
import type { Clock } from "../../base/index.ts";
import { connectionLike, internalsOf } from "./driver-internals.ts";

/**
 * Asks the server to cancel the running statement of a connection. The protocol requires a new connection for this. It
 * uses TLS if the original one does, since the cancel key is secret.
 * The request may arrive late and would then cancel the connection's next statement, so do not reuse the connection.
 * Resolves when the server has taken the request or it has failed, after `timeoutMs` at the latest.
 */
export async function requestCancel(client: pg.ClientBase, timeoutMs: number, clock: Clock): Promise<void> {
  const { host, port, ssl, sslNegotiation, processID, secretKey } = internalsOf(client);
  if (typeof processID !== "number" || typeof secretKey !== "number") return;
  const connection = connectionLike(client);
  // TLS replaces `stream`. The plain socket below closes with it.
  const giveUp = () => connection.stream.destroy();
  using _timer = clock.timer(timeoutMs, giveUp);
  await new Promise<void>((resolve) => {
    // Our side stays open: PgBouncer drops the request of a client that has disconnected.
    const send = () => connection.cancel(processID, secretKey);
    connection.on("error", giveUp);
    connection.once("connect", () => {
      if (!ssl) send();
      else if (sslNegotiation !== "direct") connection.requestSsl();
    });
    connection.once("sslconnect", send);
    // The server closes the connection without a response.
    connection.once("end", () => resolve());
    if (host.startsWith("/")) connection.connect(`${host}/.s.PGSQL.${port}`);
    else connection.connect(port, host);
  });
}
