import type { ByteString } from "../base/index.ts";
import type { RefEntry, RefSnapshot, RefView } from "./ref-table.ts";

export type IsHidden = (ref: ByteString) => boolean;

/** A value of `transfer.hideRefs`. */
interface Rule {
  readonly hides: boolean;
  readonly prefix: ByteString;
}

/** Builds a matcher from `transfer.hideRefs` values. The last value that matches a ref wins. Undefined if there are none. */
export function hiddenRefMatcher(values: readonly ByteString[]): IsHidden | undefined {
  if (values.length === 0) return undefined;
  const rules = parseRules(values);
  return (ref) => ruleFor(rules, ref)?.hides ?? false;
}

/** In order of precedence. */
function parseRules(values: readonly ByteString[]): readonly Rule[] {
  return values.toReversed().map((value) => {
    const [, negated, prefix = ""] = /^(!?)\^?(.*?)\/*$/s.exec(value) ?? [];
    return { hides: negated !== "!", prefix };
  });
}

function ruleFor(rules: readonly Rule[], ref: ByteString): Rule | undefined {
  return rules.find(({ prefix }) => ref.startsWith(prefix) && (ref.length === prefix.length || ref[prefix.length] === "/"));
}

/** The least name after `ref`, which `rule` hides, that may be visible. */
function nextCandidate(rules: readonly Rule[], rule: Rule, ref: ByteString): ByteString {
  // Names such as `a-b` lie between `a` and `a/b`. "0" is the byte after "/".
  let next = ref === rule.prefix ? `${ref}\0` : `${rule.prefix}0`;
  for (const { hides, prefix } of rules) {
    if (hides) continue;
    const start = prefix > ref ? prefix : `${prefix}/`;
    if (start > ref && start < next) next = start;
  }
  return next;
}

/** Memoized views, so that caches keyed by the refs object get the same object for the same values. */
const viewCache = new WeakMap<RefView, Map<string, RefView>>();

/** The refs that `values` leave visible. */
export function visibleRefs(refs: RefView, values: readonly ByteString[]): RefView {
  if (values.length === 0) return refs;
  const views = viewCache.get(refs) ?? new Map<string, RefView>();
  viewCache.set(refs, views);
  const key = values.join("\n");
  const visible = views.get(key) ?? new VisibleRefs(refs, parseRules(values));
  // Bounded, because clients can choose the values.
  if (views.size < maxCachedViews) views.set(key, visible);
  return visible;
}

const maxCachedViews = 8;

/** The snapshot with hidden refs left out of listings. */
export function withoutHidden(snapshot: RefSnapshot, values: readonly ByteString[] = []): RefSnapshot {
  if (values.length === 0) return snapshot;
  const { objectFormat, head, symbolicRefs, refs } = snapshot;
  return { objectFormat, head, symbolicRefs, refs: visibleRefs(refs, values) };
}

class VisibleRefs implements RefView {
  readonly #refs: RefView;
  readonly #rules: readonly Rule[];

  constructor(refs: RefView, rules: readonly Rule[]) {
    this.#refs = refs;
    this.#rules = rules;
  }

  /** Also finds hidden refs: as in git, HEAD is advertised even if its branch is hidden. */
  get(name: ByteString): RefEntry | undefined {
    return this.#refs.get(name);
  }

  /** Visits one ref of each hidden range, and seeks past the rest. */
  *withPrefix(prefix: ByteString, from: ByteString = prefix): Generator<RefEntry> {
    for (let next: ByteString | undefined = from; next?.startsWith(prefix); ) next = yield* this.#untilHidden(prefix, next);
  }

  /** Returns the name at which to continue; undefined at the end. */
  *#untilHidden(prefix: ByteString, from: ByteString): Generator<RefEntry, ByteString | undefined> {
    for (const entry of this.#refs.withPrefix(prefix, from)) {
      const rule = ruleFor(this.#rules, entry.name);
      if (rule?.hides) return nextCandidate(this.#rules, rule, entry.name);
      yield entry;
    }
    return undefined;
  }
}
