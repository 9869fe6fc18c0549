import type { Clock, Random } from "../base/index.ts";
import type { Logger, Metrics } from "../observability/index.ts";
import type { ClusterGuard } from "./cluster-guard.ts";
import type { Envelope } from "./codec/envelope.ts";
import type { MemberHooks } from "./hooks.ts";
import type { GossipTuning } from "./options.ts";
import type { Transport } from "./transport.ts";

export interface GossipMemberOptions {
  readonly name: string;
  readonly address: Uint8Array;
  readonly port: number;
  readonly meta: Uint8Array;
  readonly envelope: Envelope;
  /** Minimum, maximum and current protocol version, then the same of the delegate protocol. */
  readonly versions: Uint8Array;
  readonly tuning: GossipTuning;
}

export interface GossipMemberDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  readonly transport: Transport;
  readonly guard: ClusterGuard;
  readonly hooks: MemberHooks;
  /** Returns false for IP addresses whose traffic is dropped. */
  readonly isAllowed: (host: string) => boolean;
}
