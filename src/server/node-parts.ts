import type { Clock, MemoryBudget, Random } from "../base/index.ts";
import type { MemberViews, NodeStatus, PersistedPorts } from "../cluster/index.ts";
import type { JoinAddress } from "../config/index.ts";
import type { Git } from "../git/index.ts";
import type { TransportFactory } from "../gossip/index.ts";
import type { ScriptFinder } from "../hooks/index.ts";
import type { NodeTls } from "../network/index.ts";
import type { openObjectStore } from "../objectstore/index.ts";
import type { Logger, MetricsRegistry, Tracer } from "../observability/index.ts";
import type { FileAuditLog } from "../policy/audit/index.ts";
import type { TaskMonitor } from "../tasks/index.ts";
import type { CloseStack } from "./close-stack.ts";

/** What a node has before it listens or knows its repositories. Every later phase of its start builds on this. */
export interface NodeParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly openStore: typeof openObjectStore;
  readonly bindGossip: TransportFactory;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  /** Undefined if tracing is disabled. */
  readonly tracer: Tracer | undefined;
  readonly tasks: TaskMonitor;
  readonly memory: MemoryBudget;
  readonly closing: CloseStack;
  readonly dataDir: string;
  readonly name: string;
  readonly targets: readonly JoinAddress[];
  readonly persistedPorts: PersistedPorts | undefined;
  readonly avoidPorts: ReadonlySet<number>;
  readonly tls: NodeTls;
  readonly git: Git;
  readonly scripts: ScriptFinder;
  readonly status: NodeStatus;
  readonly views: MemberViews;
  /** Undefined if auditing is disabled. */
  readonly audit: FileAuditLog | undefined;
}
