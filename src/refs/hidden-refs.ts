import type { ByteString } from "../base/index.ts";
import type { RefEntry, RefSnapshot, RefView } from "./ref-table.ts";

export type IsHidden = (ref: ByteString) => boolean;

/** Builds a matcher from `transfer.hideRefs` values. The last value that matches a ref wins. Undefined if there are none. */
export function hiddenRefMatcher(values: readonly ByteString[]): IsHidden | undefined {
  if (values.length === 0) return undefined;
  const rules = values.toReversed().map((value) => {
    const [, negated, prefix = ""] = /^(!?)\^?(.*?)\/*$/s.exec(value) ?? [];
    return { hides: negated !== "!", prefix };
  });
  return (ref) => rules.find(({ prefix }) => ref === prefix || ref.startsWith(`${prefix}/`))?.hides ?? false;
}

/** Memoized views, so that caches keyed by the refs object get the same object for the same values. */
const viewCache = new WeakMap<RefView, Map<string, RefView>>();

/** The refs that `values` leave visible. */
export function visibleRefs(refs: RefView, values: readonly ByteString[]): RefView {
  const isHidden = hiddenRefMatcher(values);
  if (!isHidden) return refs;
  const views = viewCache.get(refs) ?? new Map<string, RefView>();
  viewCache.set(refs, views);
  const key = values.join("\n");
  const visible = views.get(key) ?? new VisibleRefs(refs, isHidden);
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
  readonly #isHidden: IsHidden;

  constructor(refs: RefView, isHidden: IsHidden) {
    this.#refs = refs;
    this.#isHidden = isHidden;
  }

  get size(): number {
    let size = 0;
    for (const _entry of this.withPrefix("")) size++;
    return size;
  }

  /** Also finds hidden refs: as in git, HEAD is advertised even if its branch is hidden. */
  get(name: ByteString): RefEntry | undefined {
    return this.#refs.get(name);
  }

  *withPrefix(prefix: ByteString): Generator<RefEntry> {
    for (const entry of this.#refs.withPrefix(prefix)) if (!this.#isHidden(entry.name)) yield entry;
  }
}
