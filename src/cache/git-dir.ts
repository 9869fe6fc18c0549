import { createHash } from "node:crypto";
import { link, mkdir, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type ByteString, onePerTurn } from "../base/index.ts";
import { initGitDir } from "../git/index.ts";
import { isRefName, isZeroOid, type RefEntry, type RefStack } from "../refs/index.ts";
import type { Generation } from "../storage/index.ts";

/** Up to this size of the stored tables, rewriting `packed-refs` costs less than writing loose refs. */
const maxRewrittenBytes = 1024 * 1024;
/** On a case-insensitive file system, a loose ref would shadow a packed one that differs only in case. */
const hasLooseRefs = process.platform === "linux";
/** A name that is a valid path on every file system. */
const looseName = /^[!-~]{1,200}$/;

/** The refs of a generation that start with a prefix. */
export interface RefRange {
  readonly generation: Pick<Generation, "objectFormat" | "refTables">;
  /** One level for each stored table, and one on top. */
  readonly refs: RefStack;
  readonly prefix: ByteString;
}

/** A key that is equal for two ranges only if they have the same refs. Reads no stored table. */
export function refsKey({ generation, refs, prefix }: RefRange, head: ByteString = ""): string {
  const hash = createHash("sha256").update(`${generation.objectFormat}\n${head}\n${prefix}\n`, "latin1");
  for (const artifact of generation.refTables) hash.update(`${artifact.name}\n`);
  if (prefix === "") hash.update(refs.newest.toPackedRefs());
  else for (const { name, oid } of refs.newest.withPrefix(prefix)) hash.update(`${oid} ${name}\n`, "latin1");
  return hash.digest("hex");
}

/**
 * Fills `into` with the files that git needs in a repository. If there are many refs, those that changed since the stored tables were
 * written are loose, and `packed-refs` is a hard link to a file that later generations share. `sharedDir` returns a directory that
 * `writePackedRefs` has filled with the given range.
 */
export async function buildGitDir(
  into: string,
  range: RefRange & { readonly head: ByteString },
  sharedDir: (packed: RefRange) => Promise<string>,
  signal: AbortSignal,
): Promise<void> {
  await initGitDir(into, range.generation.objectFormat, range.head);
  const layers = layersOf(range);
  if (!layers) return await writePackedRefs(into, range, signal);
  await link(join(await sharedDir(layers.packed), "packed-refs"), join(into, "packed-refs"));
  const dirs = new Set(layers.loose.map(({ name }) => dirname(name)));
  await Promise.all(Array.from(dirs, (dir) => mkdir(join(into, dir), { recursive: true })));
  await Promise.all(layers.loose.map(({ name, oid }) => writeFile(join(into, name), `${oid}\n`)));
}

/** Streams the refs of a range into the file `packed-refs` of a directory. */
export async function writePackedRefs(into: string, { refs, prefix }: RefRange, signal: AbortSignal): Promise<void> {
  await writeFile(join(into, "packed-refs"), onePerTurn(refs.packedRefs(prefix)), { signal });
}

/** Whether the directory has all files that `buildGitDir` wrote. Without a loose ref, git would silently use its older, packed value. */
export async function isCompleteGitDir(dir: string, range: RefRange): Promise<boolean> {
  const loose = isLayered(range) ? [...range.refs.newest.withPrefix(range.prefix)].filter(isLoose) : [];
  const names = ["refs", "HEAD", "packed-refs", "config", ...loose.map(({ name }) => name)];
  const parts = await Promise.allSettled(names.map((name) => stat(join(dir, name))));
  return parts.every(({ status }) => status === "fulfilled");
}

/** Undefined if all refs are packed. A loose ref cannot express a deletion, so deleting a stored ref rewrites `packed-refs`, as in git. */
function layersOf(range: RefRange): { readonly packed: RefRange; readonly loose: readonly RefEntry[] } | undefined {
  const { generation, refs, prefix } = range;
  if (!refs.older || !isLayered(range)) return undefined;
  const changed = [...refs.newest.withPrefix(prefix)];
  const others = changed.filter((entry) => !isLoose(entry));
  const updates = others.map(({ name, oid, peeled }) => ({ ref: name, oldOid: "", newOid: oid, ...(peeled && { peeledOid: peeled }) }));
  return { packed: { generation, refs: refs.older.grow().update(updates), prefix }, loose: changed.filter(isLoose) };
}

function isLayered({ generation }: RefRange): boolean {
  return hasLooseRefs && generation.refTables.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0) > maxRewrittenBytes;
}

function isLoose({ name, oid }: RefEntry): boolean {
  return !isZeroOid(oid) && looseName.test(name) && isRefName(name);
}
