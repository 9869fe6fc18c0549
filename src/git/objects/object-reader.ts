import { type ByteString, CodedError, nextSlice, Slices } from "../../base/index.ts";
import { oidLength, resolveRevision } from "../../refs/index.ts";
import { objectsOf, type VersionView } from "../directories/version-view.ts";
import type { Catfile, GitObject, ObjectInfo } from "./catfile.ts";
import type { CatfilePool } from "./catfile-pool.ts";
import { missingObject } from "./missing-object.ts";
import { findTreeEntry, typeOfMode } from "./parse-tree.ts";

/** Selects the object that a revision resolves to. */
export interface ReadObjectOptions {
  /** What the revision is peeled to. Default: nothing is peeled. */
  readonly as?: "any" | "commit" | "tree";
  /** A path below the tree of the revision, without a slash at its ends. Default: the revision's own object. */
  readonly path?: ByteString;
}

/** Requests to `cat-file` that run at once. */
const batchSize = 256;

/** Larger trees are refused. */
const maxTreeBytes = 64 * 1024 * 1024;

const noOids: ReadonlySet<string> = new Set();

/** Reads single objects by revision. */
export class ObjectReader {
  readonly #maxObjectBytes: number;
  readonly #pool: CatfilePool;
  readonly #slices = new Slices();

  constructor(maxObjectBytes: number, pool: CatfilePool) {
    this.#maxObjectBytes = maxObjectBytes;
    this.#pool = pool;
  }

  /**
   * Undefined if the revision does not resolve. Errors: `corrupt` if a ref or an object references a missing object, `invalid_argument`,
   * `limit_exceeded`, `git_failed`.
   */
  async read(view: VersionView, revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<GitObject | undefined> {
    return await this.#find(view, revision, options, signal, async (catfile, name, { lasting }) => {
      const cached = catfile.cached(name);
      if (cached) return cached;
      if (!options.path && (options.as === "tree" || options.as === "commit")) {
        // This saves the size request. A path needs that request, because it may lead to a huge blob.
        const [small] = await catfile.smallContents([name], signal);
        if (small && lasting) catfile.cache(name, small);
        if (small && small.sizeBytes <= this.#maxObjectBytes) return small;
      }
      const info = await (lasting ? catfile.cachedInfo(name, signal) : catfile.info(name, signal));
      if (!info) return undefined;
      if (info.sizeBytes > this.#maxObjectBytes) {
        throw new CodedError("limit_exceeded", "object is too large", { oid: info.oid, sizeBytes: info.sizeBytes });
      }
      const object = await catfile.contents(info.oid, signal);
      if (object && lasting) catfile.cache(name, object);
      return object;
    });
  }

  /**
   * Reads many commits, trees or tags at once. Undefined for a revision that names none, and for very large objects: use `read` for those.
   * Errors: `invalid_argument`, `git_failed`.
   */
  async readMany(
    view: VersionView,
    revisions: readonly ByteString[],
    as: "commit" | "tree" | "tag",
    signal: AbortSignal,
  ): Promise<readonly (GitObject | undefined)[]> {
    if (this.#slices.isOver(revisions.length)) await nextSlice();
    const names = revisions.map((revision) => {
      const resolved = resolveRevision(view, revision);
      return resolved && `${resolved.oid}${resolved.suffix}^{${as}}`;
    });
    const known = names.filter((name) => name !== undefined);
    const found = await this.#pool.with(view, signal, (catfile) => catfile.smallContents(known, signal));
    let at = 0;
    return names.map((name) => (name === undefined ? undefined : found[at++]));
  }

  /** The object without its content, of any size. Errors: those of `read`. */
  async describe(
    view: VersionView,
    revision: ByteString,
    options: ReadObjectOptions,
    signal: AbortSignal,
  ): Promise<ObjectInfo | undefined> {
    return await this.#find(view, revision, options, signal, async (catfile, name, { fromRef }) => {
      const cached = catfile.cached(name);
      if (cached) return { oid: cached.oid, type: cached.type, sizeBytes: cached.sizeBytes };
      // No prune removes what a ref reaches.
      return await (fromRef ? catfile.cachedInfo(name, signal) : catfile.info(name, signal));
    });
  }

  /** Calls `lookUp` with a name for `cat-file`. `lasting` means that the name always resolves to the same object. */
  async #find<T>(
    view: VersionView,
    revision: ByteString,
    { as = "any", path = "" }: ReadObjectOptions,
    signal: AbortSignal,
    lookUp: (catfile: Catfile, name: string, facts: { readonly lasting: boolean; readonly fromRef: boolean }) => Promise<T | undefined>,
  ): Promise<T | undefined> {
    // A caller whose many revisions are all cached or unknown would otherwise never wait.
    if (this.#slices.isOver(4)) await nextSlice();
    const resolved = resolveRevision(view, revision);
    if (!resolved) return undefined;
    const suffix = as === "any" ? resolved.suffix : `${resolved.suffix}^{${as}}`;
    const root = resolved.oid + suffix;
    const { fromRef } = resolved;
    const lasting = resolved.oid.length === oidLength(view.objectFormat);
    return await this.#pool.with(view, signal, async (catfile) => {
      const name = path === "" ? root : `${root}:${path}`;
      const found = path === "" || isPlainPath(path) ? await lookUp(catfile, name, { lasting, fromRef }) : undefined;
      if (found !== undefined) return found;
      if (path !== "" && (await catfile.info(root, signal))) {
        const oid = await followPath(catfile, `${root}^{tree}`, path, signal);
        return oid === undefined ? undefined : await lookUp(catfile, oid, { lasting: true, fromRef });
      }
      const { shallowOids } = await objectsOf(view, signal);
      const missing = await missingObject(catfile, { ...resolved, suffix }, shallowOids ?? noOids, signal);
      // Nothing in the repository references this id, so this is not corruption.
      if (missing === undefined || (missing === resolved.oid && !fromRef)) return undefined;
      throw new CodedError("corrupt", "git does not find an object that a ref or another object names", { oid: missing });
    });
  }
}

/**
 * Whether git reads `path` after a colon as it is. It would take a newline for the end of the name, `./` for a working directory, and a brace at
 * the end for the one that closes `^{tree`.
 */
function isPlainPath(path: ByteString): boolean {
  return !/\}[\^~0-9]*$/.test(path) && !path.includes("\n") && !path.includes("\0") && !/^\.{0,2}(?:\/|$)/.test(path);
}

/**
 * Follows `path` from the tree `root` and returns the id of its entry. Undefined if there is none, or for a submodule. Errors: `corrupt` if
 * a tree references a missing object, `limit_exceeded`.
 */
async function followPath(catfile: Catfile, root: string, path: ByteString, signal: AbortSignal): Promise<string | undefined> {
  let oid = (await catfile.info(root, signal))?.oid;
  for (const name of path.split("/")) {
    const info = oid === undefined ? undefined : await catfile.info(oid, signal);
    if (info?.type !== "tree") return undefined;
    if (info.sizeBytes > maxTreeBytes) throw new CodedError("limit_exceeded", "tree is too large", { oid: info.oid });
    const tree = await catfile.contents(info.oid, signal);
    const entry = tree && findTreeEntry(tree.content, info.oid.length, name);
    if (!entry || typeOfMode(entry.mode) === "commit") return undefined;
    oid = entry.oid;
    if (!(await catfile.info(oid, signal))) {
      throw new CodedError("corrupt", "git does not find an object that a tree names", { oid });
    }
  }
  return oid;
}

/** Maps each annotated tag among `oids` to its peeled object. Missing objects are left out. */
export async function peelTags(catfile: Catfile, oids: readonly string[], signal: AbortSignal): Promise<ReadonlyMap<string, string>> {
  const peeled = new Map<string, string>();
  for (let at = 0; at < oids.length; at += batchSize) {
    const batch = oids.slice(at, at + batchSize);
    const found = await Promise.all(batch.map((oid) => catfile.info(`${oid}^{}`, signal)));
    for (const [index, oid] of batch.entries()) {
      const target = found[index]?.oid;
      if (target !== undefined && target !== oid) peeled.set(oid, target);
    }
  }
  return peeled;
}
