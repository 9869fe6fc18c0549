import type { DiscoveredServer } from "./source.ts";

/** A row of pg_auto_failover's table of nodes. */
export interface MonitorNode {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  /** The state that the monitor has assigned to the node. */
  readonly goalState: string;
  /** The state that the node has reported last. */
  readonly reportedState: string;
  /** 1: healthy, 0: unhealthy, -1: unknown. */
  readonly health: number;
}

const writable: ReadonlySet<string> = new Set(["primary", "wait_primary", "single"]);
const following: ReadonlySet<string> = new Set(["secondary", "catchingup"]);
/** Nodes that stay in one of these states do not serve requests. */
const absent: ReadonlySet<string> = new Set(["unknown", "init", "wait_standby", "demote_timeout", "demoted", "maintenance", "dropped"]);

/**
 * Converts the monitor's nodes to servers. A node has a role only if it has reached its assigned state. A primary must
 * also be healthy: the monitor goes on calling a dead node primary until the failover starts.
 */
export function serversOfNodes(nodes: readonly MonitorNode[]): DiscoveredServer[] {
  return nodes.flatMap(({ name, host, port, goalState, reportedState, health }) => {
    const isStable = goalState === reportedState;
    if (isStable && absent.has(goalState)) return [];
    const role = isStable ? roleOf(goalState, health) : undefined;
    return [{ host, port, name, ...(role ? { role } : {}) }];
  });
}

function roleOf(state: string, health: number): DiscoveredServer["role"] {
  if (writable.has(state)) return health === 1 ? "primary" : undefined;
  return following.has(state) ? "replica" : undefined;
}

/** PostgreSQL cannot send longer notifications. */
const maxPayloadChars = 8000;

/** Whether a notification reports that a node of this group has reached its assigned state or that its health has changed. */
export function isStableChange(payload: string, { formation, groupId }: { readonly formation: string; readonly groupId: number }): boolean {
  if (payload.length > maxPayloadChars) return false;
  try {
    const message = JSON.parse(payload) as Record<string, unknown> | null;
    if (message?.["type"] !== "state" || message["formation"] !== formation || message["groupId"] !== groupId) return false;
    return typeof message["goalState"] === "string" && message["goalState"] === message["reportedState"];
  } catch {
    return false;
  }
}
