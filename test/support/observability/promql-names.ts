/** A metric that an expression names, with the labels that the expression expects it to have. */
export interface NamedMetric {
  readonly name: string;
  readonly labels: readonly string[];
}

const selector = /\b((?:gitaly|dblb|grpc_server)_[a-z0-9_]+)(?:\{([^}]*)\})?/g;

/** The node's metrics in a PromQL expression. Labels in `by (…)` count for each of them unless Prometheus adds them. */
export function metricsIn(expression: string): NamedMetric[] {
  return [...expression.matchAll(selector)].map(([, name = "", matchers = ""]) => ({
    name: name.replace(/_(bucket|sum|count)$/, ""),
    labels: [...matchers.matchAll(/(\w+)\s*(?:=|!)/g)].map(([, label = ""]) => label).filter((label) => !addedLabels.has(label)),
  }));
}

/** The labels by which an expression groups, except those that Prometheus adds. */
export function groupsIn(expression: string): string[] {
  return [...expression.matchAll(/\bby \(([^)]*)\)/g)]
    .flatMap(([, labels = ""]) => labels.split(","))
    .map((label) => label.trim())
    .filter((label) => !addedLabels.has(label));
}

const addedLabels: ReadonlySet<string> = new Set(["job", "instance", "le"]);
