import type { ByteString } from "../../../base/index.ts";
import type { PackedRefTable, RefEntry, RefView } from "../../../refs/index.ts";

/** Loose refs on top of packed ones. A broken loose ref has no entry and hides the packed ref of its name. */
export class LayeredRefs implements RefView {
  readonly #packed: PackedRefTable;
  readonly #loose: ReadonlyMap<ByteString, RefEntry | undefined>;
  /** Names of `#loose` in order. */
  readonly #names: readonly ByteString[];
  readonly #detachedHead: RefEntry | undefined;

  /** `get("HEAD")` returns `detachedHead`. It is never listed. */
  constructor(packed: PackedRefTable, loose: ReadonlyMap<ByteString, RefEntry | undefined>, detachedHead: string | undefined) {
    this.#packed = packed;
    this.#loose = loose;
    this.#names = [...loose.keys()].sort();
    this.#detachedHead = detachedHead === undefined ? undefined : { name: "HEAD", oid: detachedHead };
  }

  /** The size of the packed refs as text. */
  get packedBytes(): number {
    return this.#packed.textBytes;
  }

  get(name: ByteString): RefEntry | undefined {
    if (name === "HEAD") return this.#detachedHead;
    return this.#loose.has(name) ? this.#loose.get(name) : this.#packed.get(name);
  }

  *withPrefix(prefix: ByteString, from: ByteString = prefix): Generator<RefEntry> {
    let at = this.#lowerBound(from);
    const next = (): ByteString | undefined => {
      const name = this.#names[at];
      return name?.startsWith(prefix) ? name : undefined;
    };
    for (const entry of this.#packed.withPrefix(prefix, from)) {
      for (let name = next(); name !== undefined && name < entry.name; name = next()) {
        at++;
        const loose = this.#loose.get(name);
        if (loose) yield loose;
      }
      if (!this.#loose.has(entry.name)) yield entry;
    }
    for (let name = next(); name !== undefined; name = next()) {
      at++;
      const loose = this.#loose.get(name);
      if (loose) yield loose;
    }
  }

  #lowerBound(prefix: ByteString): number {
    let low = 0;
    let high = this.#names.length;
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#names[middle] as ByteString) < prefix) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}
