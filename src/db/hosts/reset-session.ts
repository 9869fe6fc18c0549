import { abortable, type Clock, startDeadline } from "../../base/index.ts";
import type { PooledConnection } from "./connection-pool.ts";
import { internalsOf } from "./driver-internals.ts";

/** Returns a connection to the state that it had after its startup. Errors: the server's, `deadline_exceeded`. */
export async function resetSession({ client, prepared }: PooledConnection, timeoutMs: number, clock: Clock): Promise<void> {
  using deadline = startDeadline(clock, timeoutMs);
  await abortable(client.query("DISCARD ALL"), deadline.signal);
  prepared.clear();
  internalsOf(client).connection.parsedStatements = {};
}
