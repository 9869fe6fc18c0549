import type { ListenerAddress, NodeTls } from "../../network/index.ts";

/** Git over HTTP, with the node's health, readiness and metrics. Disposing destroys it. */
export interface Gateway extends AsyncDisposable {
  /** Starts to accept connections; port 0 picks a free port. Can be called again after an error. Errors: those of the platform. */
  listen(at: ListenerAddress): Promise<ListenerAddress>;
  /** Also accepts connections over TLS. Can be called again after an error. Errors: those of the platform. */
  listenForTls(at: ListenerAddress, tls: NodeTls): Promise<ListenerAddress>;
  /** Undefined while the listener accepts no connections. */
  readonly address: ListenerAddress | undefined;
  /** Requests in flight, excluding event streams. */
  readonly runningRequests: number;
  /** Stops accepting connections and resolves when all requests have finished. Aborts the remaining ones when `signal` aborts. */
  close(signal: AbortSignal): Promise<void>;
  /** Aborts all requests and closes the listener. */
  destroy(): Promise<void>;
}
