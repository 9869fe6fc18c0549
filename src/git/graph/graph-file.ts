import { subtle } from "node:crypto";
import { runInSlices, type Steps } from "../../base/index.ts";
import { type ObjectFormat, oidLength } from "../../refs/index.ts";
import { chunkOffsets } from "../objects/commit-graph-info.ts";
import type { CommitGraph, GraphLayer } from "./commit-graph.ts";
import type { PathKey } from "./path-key.ts";

const noParent = 0x70000000;
/** In the second parent, it marks an index into the extra edges. There, it marks the last parent. */
const edgeFlag = 0x80000000;
const filterHeaderBytes = 12;

/** One commit-graph file in memory. See gitformat-commit-graph(5). */
export class GraphFile implements GraphLayer {
  readonly size: number;
  readonly #bytes: Buffer;
  readonly #words: DataView;
  readonly #hashBytes: number;
  /** Where each chunk begins. */
  readonly #at: Readonly<Record<"fanout" | "oids" | "commits" | "edges" | "filterEnds" | "filters", number>>;
  /** 0 if the file has no filters of a known version. */
  readonly #hashCount: number;

  private constructor(bytes: Buffer, hashBytes: number) {
    this.#bytes = bytes;
    this.#words = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    this.#hashBytes = hashBytes;
    const chunks = chunkOffsets(bytes);
    // Reading a chunk that is missing throws a RangeError.
    const start = (id: string) => chunks.get(id) ?? bytes.length;
    const [fanout, oids, commits, edges] = [start("OIDF"), start("OIDL"), start("CDAT"), start("EDGE")];
    this.#at = { fanout, oids, commits, edges, filterEnds: start("BIDX"), filters: start("BDAT") };
    this.size = this.#words.getUint32(fanout + 255 * 4);
    const hasFilters = chunks.has("BIDX") && chunks.has("BDAT") && [1, 2].includes(this.#words.getUint32(this.#at.filters));
    this.#hashCount = hasFilters ? Math.min(this.#words.getUint32(this.#at.filters + 4), 32) : 0;
  }

  /** Undefined if the file is damaged, of an unknown version, or no layer above `below`. */
  static async parse(bytes: Buffer, format: ObjectFormat, below: CommitGraph): Promise<GraphFile | undefined> {
    const hashBytes = oidLength(format) / 2;
    if (bytes.toString("latin1", 0, 6) !== `CGPH\x01${format === "sha1" ? "\x01" : "\x02"}`) return undefined;
    const checksum = await subtle.digest(format === "sha1" ? "SHA-1" : "SHA-256", bytes.subarray(0, -hashBytes));
    if (!bytes.subarray(-hashBytes).equals(new Uint8Array(checksum))) return undefined;
    try {
      const file = new GraphFile(bytes, hashBytes);
      return (await runInSlices(file.#hasFallingLevels(below))) ? file : undefined;
    } catch (error) {
      if (error instanceof RangeError) return undefined;
      throw error;
    }
  }

  get sizeBytes(): number {
    return this.#bytes.length;
  }

  indexOf(oid: string): number | undefined {
    const wanted = Buffer.from(oid, "hex");
    if (wanted.length !== this.#hashBytes) return undefined;
    const first = wanted[0] as number;
    let low = first === 0 ? 0 : this.#words.getUint32(this.#at.fanout + (first - 1) * 4);
    let high = Math.min(this.#words.getUint32(this.#at.fanout + first * 4), this.size);
    while (low < high) {
      const middle = (low + high) >>> 1;
      const at = this.#at.oids + middle * this.#hashBytes;
      const order = wanted.compare(this.#bytes, at, at + this.#hashBytes);
      if (order === 0) return middle;
      if (order > 0) low = middle + 1;
      else high = middle;
    }
    return undefined;
  }

  oid(index: number): string {
    return this.#hashAt(this.#at.oids + index * this.#hashBytes);
  }

  treeOid(index: number): string {
    return this.#hashAt(this.#commitAt(index));
  }

  parent(index: number, nth: number): number | undefined {
    const value = this.#words.getUint32(this.#commitAt(index) + this.#hashBytes + (nth === 0 ? 0 : 4));
    if (value < edgeFlag) return value === noParent || nth > 1 ? undefined : value;
    const at = this.#at.edges + (value - edgeFlag + nth - 1) * 4;
    return nth > 1 && this.#words.getUint32(at - 4) >= edgeFlag ? undefined : this.#words.getUint32(at) % edgeFlag;
  }

  level(index: number): number {
    return this.#words.getUint32(this.#commitAt(index) + this.#hashBytes + 8) >>> 2;
  }

  mayChange(index: number, path: PathKey): boolean {
    if (this.#hashCount === 0) return true;
    const data = this.#at.filters + filterHeaderBytes;
    const start = data + (index === 0 ? 0 : this.#words.getUint32(this.#at.filterEnds + (index - 1) * 4));
    const end = data + this.#words.getUint32(this.#at.filterEnds + index * 4);
    // An empty filter has not been computed.
    return end <= start || path.mayBeIn(this.#bytes, start, end, this.#hashCount);
  }

  /** Every walk ends if this holds. Old versions of git wrote no levels. */
  *#hasFallingLevels(below: CommitGraph): Steps<boolean> {
    for (let index = 0; index < this.size; index++) {
      for (let nth = 0, parent = this.parent(index, 0); parent !== undefined; parent = this.parent(index, ++nth)) {
        if (parent >= below.size + this.size) return false;
        if ((parent < below.size ? below.level(parent) : this.level(parent - below.size)) >= this.level(index)) return false;
      }
      if (index % 1024 === 0) yield 32;
    }
    return true;
  }

  #commitAt(index: number): number {
    return this.#at.commits + index * (this.#hashBytes + 16);
  }

  #hashAt(at: number): string {
    return this.#bytes.toString("hex", at, at + this.#hashBytes);
  }
}
