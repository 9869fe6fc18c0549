type Labels = Readonly<Record<string, string | number>>;

interface Sum {
  readonly labels: Labels;
  amount: number;
}

/** A trie node: maps a label's value to the node of the next label, or finally to the sum. */
type TrieNode = Map<string | number | undefined, TrieNode | Sum>;

/**
 * Accumulates a counter's increments between scrapes. prom-client validates and joins the labels on each increment, and one call to the
 * node increments a dozen counters. Here a label costs one lookup.
 */
export class CounterBuffer {
  readonly #labelNames: readonly string[];
  readonly #sink: (labels: Labels, amount: number) => void;
  readonly #root: TrieNode = new Map();
  readonly #sums: Sum[] = [];

  /** `sink` receives the sums. It is called with 0 when labels are first used, and may reject them. */
  constructor(labelNames: readonly string[], sink: (labels: Labels, amount: number) => void) {
    this.#labelNames = labelNames.length > 0 ? labelNames : [""];
    this.#sink = sink;
  }

  add(amount = 1, labels: Labels = {}): void {
    let node: TrieNode | Sum | undefined = this.#root;
    for (const name of this.#labelNames) node = (node as TrieNode | undefined)?.get(labels[name]);
    ((node as Sum | undefined) ?? this.#createSum(labels)).amount += amount;
  }

  /** Passes all sums to the sink and resets them to 0. */
  flush(): void {
    for (const sum of this.#sums) {
      const { amount } = sum;
      sum.amount = 0;
      if (amount !== 0) this.#sink(sum.labels, amount);
    }
  }

  #createSum(given: Labels): Sum {
    const labels = { ...given };
    this.#sink(labels, 0);
    const sum = { labels, amount: 0 };
    this.#sums.push(sum);
    let node = this.#root;
    for (const name of this.#labelNames.slice(0, -1)) {
      const next = (node.get(labels[name]) as TrieNode | undefined) ?? new Map();
      node.set(labels[name], next);
      node = next;
    }
    node.set(labels[this.#labelNames.at(-1) as string], sum);
    return sum;
  }
}
