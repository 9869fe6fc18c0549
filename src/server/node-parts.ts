import type { Clock, LateInit, Random } from "../base/index.ts";
import type { MemberViews, NodeStatus, PersistedPorts } from "../cluster/index.ts";
import type { JoinAddress } from "../config/index.ts";
import type { LoadBalancer } from "../db/index.ts";
import type { Git } from "../git/index.ts";
import type { LeaseHolder, PeerProbes } from "../grpc/services/index.ts";
import type { LfsService } from "../lfs/index.ts";
import type { Warmer } from "../maintenance/index.ts";
import type { NodeTls } from "../network/index.ts";
import type { Logger, MetricsRegistry, Tracer } from "../observability/index.ts";
import type { FileAuditLog } from "../policy/audit/index.ts";
import type { TokenRevocations } from "../policy/auth/index.ts";
import type { Repositories } from "../repository/index.ts";
import type { PublicObjects } from "../storage/index.ts";
import type { CloseStack } from "./close-stack.ts";
import type { Listeners } from "./listeners/listeners.ts";

/** What a node starts with: its listeners, and holders for the components that it creates once it has found its repositories. */
export interface NodeParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  /** Undefined if tracing is disabled. */
  readonly tracer: Tracer | undefined;
  readonly closing: CloseStack;
  readonly dataDir: string;
  readonly name: string;
  readonly targets: readonly JoinAddress[];
  readonly persistedPorts: PersistedPorts | undefined;
  readonly avoidPorts: ReadonlySet<number>;
  readonly tls: NodeTls;
  readonly git: Git;
  readonly listeners: Listeners;
  readonly status: NodeStatus;
  readonly views: MemberViews;
  /** Undefined if auditing is disabled. */
  readonly audit: FileAuditLog | undefined;
  readonly repositories: LateInit<Repositories>;
  readonly lfsService: LateInit<LfsService>;
  readonly publicObjects: LateInit<PublicObjects>;
  readonly database: LateInit<LoadBalancer>;
  readonly warmer: LateInit<Warmer>;
  readonly revocations: LateInit<TokenRevocations>;
  readonly probes: LateInit<PeerProbes>;
  readonly leases: LateInit<LeaseHolder>;
}
