import { type ByteString, CodedError, toByteString } from "../../../base/index.ts";
import type { Git, VersionView } from "../../../git/index.ts";
import type { ObjectFormat, RefEntry, RefView, SymbolicRefs } from "../../../refs/index.ts";
import { type FileScan, StampedFile } from "../file-stamp.ts";
import { LayeredRefs } from "./layered-refs.ts";
import { LooseRefs, type RefContent, readRefFile } from "./loose-refs.ts";
import { type PackedRefs, PackedRefsFile } from "./packed-refs-file.ts";
import type { RefStore, StoredRefs } from "./ref-store.ts";

/** Git follows at most this many symbolic refs in a row. */
const maxSymbolicSteps = 4;

interface Composed {
  readonly loose: ReadonlyMap<ByteString, RefContent>;
  readonly packed: PackedRefs;
  readonly detachedHead: string | undefined;
  readonly refs: RefView;
  readonly symbolicRefs: SymbolicRefs;
}

/** Refs in `HEAD`, the files below `refs/`, and `packed-refs`. */
export class RefFiles implements RefStore {
  readonly #git: Git;
  readonly #head: StampedFile<RefContent>;
  readonly #loose: LooseRefs;
  readonly #packed: PackedRefsFile;
  /** The peeled object of each known object id. Undefined if the object is not a tag. */
  #peeled = new Map<string, string | undefined>();
  #composed: Composed | undefined;

  constructor(gitDir: string, format: ObjectFormat, git: Git) {
    const dir = toByteString(gitDir);
    this.#git = git;
    this.#head = new StampedFile(`${dir}/HEAD`, (stamp) => readRefFile(`${dir}/HEAD`, stamp, format));
    this.#loose = new LooseRefs(dir, format);
    this.#packed = new PackedRefsFile(`${dir}/packed-refs`, format);
  }

  /** Errors: `failed_precondition` if HEAD is broken, `corrupt`. */
  async read(objects: VersionView, scan: FileScan, signal: AbortSignal): Promise<StoredRefs> {
    const head = await this.#readHead(scan);
    // Read loose refs first: git packs a ref before it deletes the loose file.
    const loose = await this.#loose.read(scan, signal);
    const packed = await this.#packed.read(scan);
    const detachedHead = head.kind === "oid" ? head.oid : undefined;
    const { refs, symbolicRefs } = await this.#compose({ loose, packed, detachedHead }, objects, signal);
    const namedByHead = head.kind === "symbolic" ? head.target : "HEAD";
    return { head: symbolicRefs.get(namedByHead) ?? namedByHead, namedByHead, refs, symbolicRefs };
  }

  async #readHead(scan: FileScan): Promise<RefContent> {
    const head = await this.#head.value(scan);
    if (!head || head.kind === "broken") {
      throw new CodedError("failed_precondition", "the repository is broken: HEAD names neither a ref nor an object", {
        brokenFile: "HEAD",
      });
    }
    return head;
  }

  async #compose(state: Pick<Composed, "loose" | "packed" | "detachedHead">, objects: VersionView, signal: AbortSignal): Promise<Composed> {
    const before = this.#composed;
    if (before?.loose === state.loose && before.packed === state.packed && before.detachedHead === state.detachedHead) return before;
    const { loose, packed, detachedHead } = state;
    const entries = new Map<ByteString, RefEntry | undefined>();
    const symbolicRefs = new Map<ByteString, ByteString>();
    for (const [name, value] of loose) {
      const { target, oid } = resolve(value, loose, packed);
      entries.set(name, oid === undefined ? undefined : { name, oid });
      if (target !== undefined) symbolicRefs.set(name, target);
    }
    if (!packed.fullyPeeled) {
      for (const entry of packed.table.withPrefix("")) if (!entry.peeled && !entries.has(entry.name)) entries.set(entry.name, entry);
    }
    await this.#peel(entries, objects, signal);
    const composed = { ...state, refs: new LayeredRefs(packed.table, entries, detachedHead), symbolicRefs };
    this.#composed = composed;
    return composed;
  }

  /** Adds the peeled objects of tags. Branches always name commits. */
  async #peel(entries: Map<ByteString, RefEntry | undefined>, objects: VersionView, signal: AbortSignal): Promise<void> {
    const known = this.#peeled;
    const wanted = [...entries.values()].filter((entry) => entry !== undefined && !entry.name.startsWith("refs/heads/")) as RefEntry[];
    const unknown = new Set(wanted.map(({ oid }) => oid).filter((oid) => !known.has(oid)));
    const found = unknown.size > 0 ? await this.#git.peel(objects, [...unknown], signal) : new Map<string, string>();
    const peeled = new Map<string, string | undefined>();
    for (const entry of wanted) {
      const target = found.get(entry.oid) ?? known.get(entry.oid);
      peeled.set(entry.oid, target);
      if (target !== undefined) entries.set(entry.name, { ...entry, peeled: target });
    }
    this.#peeled = peeled;
  }
}

interface Resolved {
  /** The ref at the end of symbolic refs. */
  readonly target: ByteString | undefined;
  readonly oid: string | undefined;
}

/** Follows a ref's value to an object id. Without one, it leads nowhere. */
function resolve(first: RefContent, loose: ReadonlyMap<ByteString, RefContent>, { table }: PackedRefs): Resolved {
  let value = first;
  let target: ByteString | undefined;
  for (let step = 0; ; step++) {
    if (value.kind === "oid") return { target, oid: value.oid };
    if (value.kind === "broken" || step === maxSymbolicSteps) return { target: undefined, oid: undefined };
    target = value.target;
    const next = loose.get(target);
    if (!next) return { target, oid: table.get(target)?.oid };
    value = next;
  }
}
