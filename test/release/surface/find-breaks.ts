import { absent, type Direction, type GraphNode, type Surface, type Value } from "./graph.ts";

/** Lists what a program written for `released` can do and cannot do with `current`, one line each. Additions are no breaks. */
export function findBreaks(released: Surface, current: Surface): string[] {
  const comparison = new Comparison(released, current);
  const breaks = Object.entries(released.roots).flatMap(([root, before]) => {
    const [, direction, name = ""] = /^(in|out) (.*)$/.exec(root) ?? [];
    const now = current.roots[root];
    return now === undefined ? [`${name}: removed`] : comparison.values(before, now, direction as Direction, name);
  });
  return [...new Set(breaks)].sort();
}

const isNode = (alternative: string) => alternative.startsWith("@");
const isAnything = (value: Value) => value.includes("any") || value.includes("unknown");

/** The type of which an atom is a literal. */
function widened(atom: string): string {
  if (atom.startsWith('"')) return "string";
  return /^-?\d/.test(atom) ? "number" : atom;
}

class Comparison {
  readonly #released: Surface;
  readonly #current: Surface;
  readonly #compared = new Map<string, string[]>();

  constructor(released: Surface, current: Surface) {
    this.#released = released;
    this.#current = current;
  }

  values(before: Value, now: Value, direction: Direction, path: string): string[] {
    if (direction === "in") {
      if (isAnything(now)) return [];
      const takes = (atom: string) => now.includes(atom) || now.includes(widened(atom));
      return before.flatMap((one) => {
        if (isNode(one)) return this.#closest(one, now, direction) ?? [`${path}: no longer takes an object`];
        return takes(one) ? [] : [one === absent ? `${path}: now required` : `${path}: no longer takes ${one}`];
      });
    }
    if (isAnything(before) || now.includes("any")) return [];
    // A further literal beside others, such as a new error code, is an addition.
    const grown = now.flatMap((one) => {
      if (isNode(one)) return before.some(isNode) ? [] : [`${path}: may now be an object`];
      return before.some((old) => widened(old) === widened(one)) ? [] : [`${path}: may now be ${one}`];
    });
    const lost = before.flatMap((one) => {
      if (isNode(one)) return this.#closest(one, now, direction) ?? [`${path}: is no object any more`];
      return one === widened(one) || now.includes(one) || now.includes(widened(one)) ? [] : [`${path}: is never ${one} any more`];
    });
    return [...grown, ...lost];
  }

  /** The breaks of the node in `now` that has the fewest. Undefined if `now` has no node. */
  #closest(before: string, now: Value, direction: Direction): string[] | undefined {
    const results = now.filter(isNode).map((one) => this.#nodes(before.slice(1), one.slice(1), direction));
    return results.sort((a, b) => a.length - b.length)[0];
  }

  #nodes(beforeId: string, nowId: string, wanted: Direction): string[] {
    const before = this.#released.nodes[beforeId] ?? {};
    const now = this.#current.nodes[nowId] ?? {};
    const direction = "(sealed)" in before ? "out" : wanted;
    const pair = JSON.stringify([beforeId, nowId, direction]);
    const known = this.#compared.get(pair);
    if (known) return known;
    // A type that contains itself is compatible unless another member says otherwise.
    this.#compared.set(pair, []);
    const names = new Set([...Object.keys(before), ...Object.keys(now)]);
    const breaks = [...new Set([...names].flatMap((name) => this.#member(before, now, name, direction, `${beforeId}.${name}`)))];
    this.#compared.set(pair, breaks);
    return breaks;
  }

  #member(beforeNode: GraphNode, nowNode: GraphNode, name: string, outer: Direction, path: string): string[] {
    const [before, now] = [beforeNode, nowNode].map((node) => (Object.hasOwn(node, name) ? node[name] : undefined));
    const direction = /^\(\d+\)$/.test(name) ? ({ in: "out", out: "in" } as const)[outer] : outer;
    if (now === undefined) return name === "(sealed)" ? [] : [`${path}: removed`];
    if (before === undefined) return direction === "in" && !now.includes(absent) ? [`${path}: new and required`] : [];
    return this.values(before, now, direction, path);
  }
}
