import type { Host } from "./hosts/host.ts";
import type { Permit } from "./overload/permit.ts";
import type { Session } from "./session.ts";

/**
 * Work on one server. If it fails in a way that allows a retry, it is called again, for the same or another server.
 * Work that keeps its connection retains the permit.
 */
export type Attempt<T> = (host: Host, permit: Permit) => Promise<T>;

/** A read that may go to a replica. */
export interface ReadPlan {
  readonly session: Session;
  /** Whether only replicas that have reached what the session must see may serve it. */
  readonly followsWrites: boolean;
  /** It certainly does not write, so it may be repeated. */
  readonly repeatable: boolean;
  /** If no other replica is left, one whose lag is at most this may serve it. */
  readonly maxStalenessMs: number | undefined;
  /** Called when a replica refuses it as a write. */
  onMisroute(error: unknown): void;
  /** Wraps a run on the primary that may write: after `onMisroute`, or if the work is not `repeatable`. */
  asWrite?<T>(onPrimary: () => Promise<T>): Promise<T>;
}

/** A read on the primary. */
export interface PrimaryRead extends Pick<ReadPlan, "session" | "repeatable"> {
  /** While the primary is unavailable, a replica that has the session's writes may serve it. Default false. */
  readonly movable?: boolean;
  readonly hasReplica?: PrimaryPlan["hasReplica"];
}

/** How work on the primary may be repeated after a failure. */
export interface PrimaryPlan {
  /** It may run twice without harm, so it is repeated even if its outcome is unknown. */
  readonly idempotent: boolean;
  /** If the server refuses it as a write, nothing of it was done. */
  readonly refusedWhole: boolean;
  /** The server rolls it back when the connection is lost. */
  readonly undoneWhenLost: boolean;
  /** It is a read. It is repeated once if its connection is lost, and does not wait for the end of a failover. */
  readonly reading: boolean;
  /** A read that does wait for the end of a failover, if nothing of it was sent. Default false. */
  readonly patient?: boolean;
  /** Whether a replica can serve it instead, which ends the retries. */
  readonly hasReplica?: (() => Promise<boolean>) | undefined;
}

/** Work that may write. */
export interface WritePlan extends PrimaryPlan {
  /** Label in the metric. */
  readonly kind: string;
}
