import type { RoutingOptions } from "../../routing/index.ts";
import type { LimitOptions } from "./call-permits.ts";
import type { DeadlineOptions } from "./deadline.ts";

export interface RpcOptions extends RoutingOptions, LimitOptions, DeadlineOptions {
  /** Milliseconds that a client may take to send its first bytes on a new connection. Default 10 seconds. */
  readonly firstBytesMs: number;
  /** Milliseconds that a client may take to send the first message of a request stream. Default 1 minute. */
  readonly firstMessageMs: number;
  /** Maximum number of open calls per connection. Default 1000. */
  readonly maxStreamsPerConnection: number;
  /** The largest request message, in bytes. Default 4 MiB, as in every gRPC library. */
  readonly maxReceiveBytes: number;
  /** Bytes that a client may upload before the server acknowledges them, per connection and per call. Default 4 MiB. */
  readonly windowBytes: number;
  /** The server pings a connection at this interval, and closes it if there is no response within 20 s. Default 5 minutes. */
  readonly keepaliveMs: number;
}

export const defaultRpcOptions: RpcOptions = {
  unawareClients: "serve",
  maxConcurrentCalls: 1024,
  maxQueuedCalls: 1024,
  unaryDeadlineMs: 10 * 60_000,
  streamDeadlineMs: 6 * 3_600_000,
  firstBytesMs: 10_000,
  firstMessageMs: 60_000,
  maxStreamsPerConnection: 1000,
  maxReceiveBytes: 4 * 1024 * 1024,
  windowBytes: 4 * 1024 * 1024,
  keepaliveMs: 5 * 60_000,
};
