import { types } from "node:util";
import pg from "pg";
import { CodedError } from "../../base/index.ts";
import { internalsOf } from "../hosts/driver-internals.ts";
import { poolEndedMessage } from "../hosts/error-class.ts";
import type { QueryObject, QueryResult, Values } from "../hosts/query.ts";
import type { LoadBalancer } from "../load-balancer.ts";
import { answer, splitCallback } from "./callback.ts";
import type { ClientBackend } from "./client-backend.ts";
import { PoolClient, submitAlone } from "./pool-client.ts";
import { isSubmittable } from "./submittable.ts";

/** Options of {@link asPool}. */
export interface PoolOptions {
  /**
   * Reads outside of sessions see everything that this process has written. A read may wait up to 20 ms for a replica
   * that shows the last write, and otherwise goes to the primary. Default true.
   */
  readonly readYourWrites?: boolean;
}

/**
 * Returns a load balancer as a pool of the driver, for libraries that expect `pg.Pool`. `end()` closes the load
 * balancer.
 */
export function asPool(lb: LoadBalancer, options: PoolOptions = {}): pg.Pool {
  for (const key in options) {
    if (key !== "readYourWrites") throw new CodedError("bad_config", "unknown option", { key });
  }
  return new Pool(lb, lb.clientBackend({ readYourWrites: options.readYourWrites ?? true }));
}

/**
 * The driver's types list an overload for each way to call a method. A method that returns `never` fits them all; what
 * it really returns is the driver's business and is tested beside the driver's pool. Some libraries recognize a pool
 * by the name of its class.
 */
class Pool extends pg.Pool {
  readonly #lb: LoadBalancer;
  readonly #backend: ClientBackend;
  readonly #stopListening: () => void;
  /** Clients that are not released yet. */
  readonly #out = new Set<PoolClient>();
  #onAllReleased: (() => void) | undefined;

  constructor(lb: LoadBalancer, backend: ClientBackend) {
    super();
    this.#lb = lb;
    this.#backend = backend;
    this.#stopListening = backend.onConnection((client) => this.#connected(client));
    const lend = (client: PoolClient) => void this.#out.add(client);
    const released = (client: PoolClient, error: unknown) => this.#released(client, error);
    // Libraries that manage clients themselves create them with this class.
    const Client = class extends PoolClient {
      constructor(config?: pg.ClientConfig) {
        super(backend, released, { types: config?.types });
        lend(this);
      }
    };
    Object.defineProperties(this, {
      Client: { value: Client },
      totalCount: { get: () => backend.connections.open },
      idleCount: { get: () => backend.connections.idle },
      waitingCount: { get: () => backend.connections.waiting },
    });
  }

  override connect(...given: unknown[]): never {
    const { callback } = splitCallback(given);
    const lent = this.#lend();
    return answer(lent, callback, (client) => [client, (error?: unknown) => client.release(error)]) as never;
  }

  override query(...given: unknown[]): never {
    const [first, ...rest] = given;
    const { args, callback } = splitCallback(rest);
    if (isSubmittable(first)) {
      const client = new PoolClient(this.#backend, () => this.#returned(client));
      this.#out.add(client);
      return submitAlone(client, first, callback) as never;
    }
    return answer(this.#query(first as string | QueryObject, args[0] as Values), callback) as never;
  }

  /** Refuses new clients, waits until all have been released, and closes the load balancer. */
  override end(...given: unknown[]): never {
    const { callback } = splitCallback(given);
    return answer(this.#end(), callback) as never;
  }

  async #query(given: string | QueryObject, values: Values): Promise<QueryResult> {
    this.#refuseEnded();
    return await (this.#backend.processIds.intercept(given, values) ?? this.#backend.query(given, values));
  }

  /** Returns whether a listener has sent a statement, or may do so later. Many only add an error handler. */
  #connected(client: pg.Client): boolean {
    if (!this.emit("connect", client as pg.PoolClient)) return false;
    return internalsOf(client).readyForQuery === false || this.listeners("connect").some(types.isAsyncFunction);
  }

  async #lend(): Promise<PoolClient> {
    this.#refuseEnded();
    const client = new PoolClient(this.#backend, (released, error) => this.#released(released, error));
    this.#out.add(client);
    this.emit("acquire", client as unknown as pg.PoolClient);
    return client;
  }

  #released(client: PoolClient, error: unknown): void {
    this.emit("release", error as Error, client as unknown as pg.PoolClient);
    this.#returned(client);
  }

  #returned(client: PoolClient): void {
    this.#out.delete(client);
    if (this.#out.size === 0) this.#onAllReleased?.();
  }

  async #end(): Promise<void> {
    if (this.ending) throw new Error("Called end on pool more than once");
    Object.assign(this, { ending: true });
    if (this.#out.size > 0) {
      await new Promise<void>((resolve) => {
        this.#onAllReleased = resolve;
      });
    }
    this.#stopListening();
    await this.#lb.close();
    Object.assign(this, { ended: true });
  }

  #refuseEnded(): void {
    if (this.ending) throw new Error(poolEndedMessage);
  }
}
