import pg from "pg";
import type { Clock } from "../../base/index.ts";
import { requestCancel } from "../hosts/cancel-request.ts";
import { internalsOf } from "../hosts/driver-internals.ts";
import type { RunningOn, StatementObserver } from "../hosts/query.ts";
import type { ProcessIds } from "./process-ids.ts";

export interface ClientProcessDeps {
  readonly processIds: ProcessIds;
  readonly clock: Clock;
  /** The connection that the client holds. */
  readonly held: () => RunningOn | undefined;
  readonly onNotice: (notice: unknown) => void;
}

const cancelTimeoutMs = 2000;

/** Stands for a client's server process, although each of its statements may run on another connection. */
export class ClientProcess implements StatementObserver, Disposable {
  readonly #deps: ClientProcessDeps;
  /** The connection of a running statement that the client does not hold. */
  #borrowed: RunningOn | undefined;
  #id: number | undefined;
  /** Whether a cancel request came while the current statement was waiting for a connection. */
  #cancelled = false;

  constructor(deps: ClientProcessDeps) {
    this.#deps = deps;
  }

  /** The server's process id while the client uses a direct connection to the primary, and otherwise one that only this pool knows. */
  get id(): number {
    const connection = this.#connection;
    if (connection && hasServerId(connection)) {
      // A late cancel request must not reach the connection's next user.
      connection.discard();
      return internalsOf(connection.driver).processID ?? 0;
    }
    this.#id ??= this.#deps.processIds.add((how) => this.#interrupt(how));
    return this.#id;
  }

  /** A cancel request has no effect on later statements. */
  beginStatement(): void {
    this.#cancelled = false;
  }

  /** Throws the server's error for a cancelled statement, if a request came since `beginStatement`. */
  throwIfCancelled(): void {
    if (!this.#cancelled) return;
    const error = new pg.DatabaseError("canceling statement due to user request", 0, "error");
    throw Object.assign(error, { severity: "ERROR", code: "57014" });
  }

  started(connection: RunningOn): void {
    this.throwIfCancelled();
    this.#borrowed = connection;
    connection.driver.on("notice", this.#deps.onNotice);
  }

  ended(): void {
    this.#borrowed?.driver.off("notice", this.#deps.onNotice);
    this.#borrowed = undefined;
  }

  [Symbol.dispose](): void {
    if (this.#id !== undefined) this.#deps.processIds.remove(this.#id);
  }

  get #connection(): RunningOn | undefined {
    return this.#deps.held() ?? this.#borrowed;
  }

  async #interrupt(how: "cancel" | "terminate"): Promise<void> {
    this.#cancelled = true;
    const connection = this.#connection;
    if (!connection) return;
    connection.discard();
    await requestCancel(connection.driver, cancelTimeoutMs, this.#deps.clock);
    if (how === "terminate") await connection.driver.end().catch(() => {});
  }
}

/** Whether `pg_cancel_backend` on the primary finds the connection by its process id. A pooler makes up its own ids. */
export function hasServerId({ role, direct }: RunningOn): boolean {
  return role === "primary" && direct;
}
