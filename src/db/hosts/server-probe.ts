import { type Clock, CodedError, sharedAbortController } from "../../base/index.ts";
import type { ServerAddress } from "./connection-url.ts";
import { connectErrorClass, errorClass, isRefusedFunction, NotConnectedError } from "./error-class.ts";
import { type ClientOptions, clientConfig, RoleClient } from "./role-client.ts";
import { type FactsRow, factsOf, factsSql, type ProbeDepth, privilegesSql, type ServerFacts, withKnownTimeline } from "./server-facts.ts";
import { querySessionDefaults, type SessionDefaults } from "./session-defaults.ts";

const steps = 10;

/** Options of the checks. */
export interface ProbeOptions extends ClientOptions {
  /** A server that takes longer to answer has failed the check. Default 250 ms. */
  readonly probeTimeoutMs: number;
  /**
   * Whether a standby that feeds others reports the end of its log. The counterpart of GitLab's
   * USE_NEW_LOAD_BALANCER_QUERY. Default true.
   */
  readonly useNewLoadBalancerQuery: boolean;
}

interface Connected {
  readonly client: RoleClient;
  readonly sinceMs: number;
  /** Whether the progress of replication origins is readable. Undefined until the server was asked. */
  origins: boolean | undefined;
  defaults: SessionDefaults | undefined;
  /** The server has rejected the WAL functions. The next connection tries them again. */
  walRefused?: boolean;
}

// Limits the age of the probe's connection: the name may lead to another server by then, and a healthy server accepts new connections.
const maxLifetimeMs = 60_000;

/** Asks one server for its state. Uses its own connection, so that checks and requests do not delay each other. */
export class ServerProbe implements AsyncDisposable {
  /** As the latest connection showed them. Undefined until the server has responded. */
  sessionDefaults: SessionDefaults | undefined;
  /** The error with which the server rejects the WAL functions; undefined if it does not. */
  walError: unknown;
  readonly #address: ServerAddress;
  readonly #options: ProbeOptions;
  readonly #clock: Clock;
  #connection: Promise<Connected> | undefined;
  #latest: ServerFacts | undefined;

  constructor(address: ServerAddress, options: ProbeOptions, deps: { clock: Clock }) {
    this.#address = address;
    this.#options = options;
    this.#clock = deps.clock;
  }

  /** Sends one check. Connecting and answering may take `patienceMs` each. Errors: the driver's, `deadline_exceeded`. */
  async ask(depth: ProbeDepth, patienceMs: number, signal: AbortSignal): Promise<ServerFacts> {
    this.#connection ??= this.#connect();
    const connected = await patiently(this.#clock, patienceMs, this.#connection, signal);
    try {
      const facts = await patiently(this.#clock, patienceMs, this.#ask(connected, depth), signal);
      if (this.#clock.monotonic() - connected.sinceMs > maxLifetimeMs) this.#connection &&= this.#connect(connected);
      return facts;
    } catch (error) {
      // The answer may still arrive and would be taken for that of the next check.
      this.#forget(connected.client);
      throw error;
    }
  }

  /** Closes the connection. The next check connects to the server that the address then leads to. */
  reconnect(): void {
    this.#connection?.then(
      ({ client }) => this.#forget(client),
      () => {},
    );
  }

  async [Symbol.asyncDispose](): Promise<void> {
    const connection = this.#connection;
    this.#connection = undefined;
    await connection?.then(({ client }) => client.end()).catch(() => {});
  }

  #connect(previous?: Connected): Promise<Connected> {
    const connecting: Promise<Connected> = (previous ? this.#replace(previous) : this.#open()).catch((error: unknown) => {
      if (this.#connection === connecting) this.#connection = undefined;
      // Keep the class of an error in the certificate. On an open connection the same code would only mean that it is lost.
      throw connectErrorClass(error) === "config" ? new NotConnectedError(this.#address.name, "config", error) : error;
    });
    connecting.catch(() => {});
    return connecting;
  }

  /** Keeps `previous` while the server is at its connection limit: another client would take its slot, and the checks would stop. */
  async #replace(previous: Connected): Promise<Connected> {
    let next: Connected | undefined;
    try {
      next = await this.#open();
    } catch (error) {
      if (errorClass(error) !== "overload") throw error;
      next = { ...previous, sinceMs: this.#clock.monotonic(), defaults: undefined };
    } finally {
      if (next?.client !== previous.client) previous.client.end().catch(() => {});
    }
    return next;
  }

  async #open(): Promise<Connected> {
    const applicationName = `${this.#options.applicationName} check`;
    const client = new RoleClient(clientConfig(this.#address, { ...this.#options, applicationName }));
    client.on("error", () => this.#forget(client));
    await client.connect();
    return { client, sinceMs: this.#clock.monotonic(), origins: undefined, defaults: undefined };
  }

  #forget(client: RoleClient): void {
    this.#connection?.then(
      (current) => {
        if (current.client === client) this.#connection = undefined;
      },
      () => {},
    );
    client.end().catch(() => {});
  }

  async #ask(connected: Connected, depth: ProbeDepth): Promise<ServerFacts> {
    const { client } = connected;
    connected.defaults ??= await querySessionDefaults(client);
    this.sessionDefaults = connected.defaults;
    if (depth === "role") return await this.#facts(connected, "role");
    if (!connected.walRefused) {
      try {
        connected.origins ??= (await client.query(privilegesSql)).rows[0].origins === true;
        const facts = await this.#facts(connected, "full");
        this.walError = undefined;
        return facts;
      } catch (error) {
        if (!isRefusedFunction(error)) throw error;
        connected.walRefused = true;
        this.walError = error;
      }
    }
    return { ...(await this.#facts(connected, "role")), walRefused: true };
  }

  async #facts({ client, origins }: Connected, depth: ProbeDepth): Promise<ServerFacts> {
    const sql = factsSql(depth, { origins: origins === true, legacy: !this.#options.useNewLoadBalancerQuery });
    const { rows } = await client.query<FactsRow>(sql);
    const [row] = rows;
    if (!row) throw new CodedError("protocol_error", "a statement that returns one row returned none");
    this.#latest = withKnownTimeline(factsOf(row, this.#clock.monotonic()), this.#latest);
    return this.#latest;
  }
}

/**
 * Waits up to `ms` for `work`. Time during which this process is blocked or gets no CPU time hardly counts; otherwise
 * a busy process would consider every server slow.
 * Errors: `deadline_exceeded`, those of `work`, the signal's reason. `work` continues after a timeout.
 */
export async function patiently<T>(clock: Clock, ms: number, work: Promise<T>, signal: AbortSignal): Promise<T> {
  const over = sharedAbortController();
  const settled = work.finally(() => over.abort());
  settled.catch(() => {});
  const wait = async () => {
    for (let step = 0; step < steps; step++) await clock.sleep(ms / steps, over.signal);
    throw new CodedError("deadline_exceeded", "deadline passed", { afterMs: ms });
  };
  const onAbort = () => over.abort(signal.reason);
  signal.addEventListener("abort", onAbort, { once: true });
  if (signal.aborted) onAbort();
  try {
    await wait().catch((error) => {
      if (CodedError.is(error, "deadline_exceeded")) throw error;
      signal.throwIfAborted();
    });
    return await settled;
  } finally {
    signal.removeEventListener("abort", onAbort);
  }
}
