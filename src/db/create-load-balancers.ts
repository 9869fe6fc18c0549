import { CodedError, systemClock } from "../base/index.ts";
import { type Gauge, type Labels, type Metrics, noMetrics } from "../observability/index.ts";
import { createLoadBalancer, type GivenLoadBalancerOptions } from "./create-load-balancer.ts";
import type { LoadBalancer } from "./load-balancer.ts";
import { LoadBalancers } from "./load-balancers.ts";
import type { LoadBalancerDeps } from "./options.ts";

/**
 * Shares one set of metrics between several databases. Each series has the label `database`, and a gauge collects the
 * values of all databases.
 */
class LabelledMetrics {
  readonly #metrics: Metrics;
  readonly #collectors = new Map<string, Set<(gauge: Gauge) => void>>();

  constructor(metrics: Metrics) {
    this.#metrics = metrics;
  }

  /** The metrics of one database. */
  of(database: string): Metrics {
    const metrics = this.#metrics;
    const full = (labels: Labels = {}) => ({ ...labels, database });
    const labelled = (gauge: Gauge): Gauge => ({
      set: (value, labels) => gauge.set(value, full(labels)),
      add: (amount, labels) => gauge.add(amount, full(labels)),
    });
    return {
      counter: (name, help, labelNames = []) => {
        const counter = metrics.counter(name, help, [...labelNames, "database"]);
        return { add: (amount = 1, labels = {}) => counter.add(amount, full(labels)) };
      },
      gauge: (name, help, labelNames = [], collect) => {
        const collectors = this.#collectors.get(name) ?? new Set();
        this.#collectors.set(name, collectors);
        const gauge = metrics.gauge(name, help, [...labelNames, "database"], (every) => {
          for (const one of collectors) one(every);
        });
        if (collect) collectors.add((every) => collect(labelled(every)));
        return labelled(gauge);
      },
      histogram: (name, help, labelNames, buckets) => {
        const histogram = metrics.histogram(name, help, [...labelNames, "database"], buckets);
        return { observe: (value, labels = {}) => histogram.observe(value, full(labels)) };
      },
    };
  }
}

/**
 * Creates a load balancer per database. The keys are the databases' names: `{ main: { primary: … }, ci: { primary: … }
 * }`. Errors: `bad_config`.
 */
export async function createLoadBalancers<N extends string>(
  databases: Readonly<Record<N, Omit<GivenLoadBalancerOptions, "name">>>,
  deps: Partial<LoadBalancerDeps> = {},
): Promise<LoadBalancers<N>> {
  const names = Object.keys(databases) as N[];
  const wrong = names.find((name) => !/^[a-z][a-z0-9_]{0,62}$/.test(name));
  if (names.length === 0 || wrong !== undefined) {
    throw new CodedError("bad_config", "a database's name must consist of up to 63 lower-case letters, digits and underscores", {
      name: wrong,
    });
  }
  const metrics = new LabelledMetrics(deps.metrics ?? noMetrics);
  const opened = await Promise.allSettled(
    names.map(
      async (name) => [name, await createLoadBalancer({ ...databases[name], name }, { ...deps, metrics: metrics.of(name) })] as const,
    ),
  );
  const made = opened.flatMap((one) => (one.status === "fulfilled" ? [one.value] : []));
  const failed = opened.find((one) => one.status === "rejected");
  if (failed) {
    await Promise.all(made.map(([, balancer]) => balancer.close()));
    throw failed.reason;
  }
  return new LoadBalancers(new Map<N, LoadBalancer>(made), { clock: deps.clock ?? systemClock });
}
