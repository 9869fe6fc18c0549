import type { NodeCheck } from "../../grpc/services/index.ts";
import type { Metrics } from "../../observability/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";

export interface MembershipCheckDeps extends TaskDeps {
  readonly metrics: Metrics;
  /** What is wrong, each with its remedy. */
  readonly problems: () => readonly string[];
  /** What an operator may want to know although nothing is known to be wrong. */
  readonly notes: () => readonly string[];
}

const maxListed = 4;
const logIntervalMs = 1000;

/** Reports the state of this node's membership: as a check of its status, as a metric, and in the log. */
export class MembershipCheck {
  readonly task: PeriodicTask;
  readonly #deps: MembershipCheckDeps;
  #logged: ReadonlySet<string> = new Set();

  constructor(deps: MembershipCheckDeps) {
    this.#deps = deps;
    this.task = new PeriodicTask({ name: "membership_log", intervalMs: logIntervalMs, firstDelayMs: 0, work: () => this.#log() }, deps);
    deps.metrics.gauge(
      "gitaly_cluster_membership_problems",
      "Problems that the `membership` check of the node's status reports",
      [],
      (gauge) => gauge.set(deps.problems().length),
    );
  }

  get problems(): readonly string[] {
    return abridged(this.#deps.problems());
  }

  get check(): NodeCheck {
    const { problems } = this;
    const ok = problems.length === 0;
    const message = joinProblems(ok ? abridged(this.#deps.notes()) : problems);
    return { name: "membership", ok, message, ...(ok && message !== "" && { note: true }) };
  }

  /** Logs each problem when it appears. */
  #log(): void {
    const { logger, problems } = this.#deps;
    const current = new Set(problems());
    for (const problem of current) if (!this.#logged.has(problem)) logger.warn("membership problem", { problem });
    if (current.size === 0 && this.#logged.size > 0) logger.info("the membership problems are resolved");
    this.#logged = current;
  }
}

/** Puts several problems into the message of one check. */
export function joinProblems(problems: readonly string[]): string {
  return problems.join(" | ");
}

function abridged(lines: readonly string[]): readonly string[] {
  return lines.length <= maxListed ? lines : [...lines.slice(0, maxListed), `and ${lines.length - maxListed} more; see the log`];
}
