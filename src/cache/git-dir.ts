import { createHash } from "node:crypto";
import { link, mkdir, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type ByteString, onePerTurn } from "../base/index.ts";
import { isRefName, isZeroOid, type ObjectFormat, type RefEntry, type RefStack } from "../refs/index.ts";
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
  await Promise.all([
    mkdir(join(into, "refs")),
    writeFile(join(into, "HEAD"), `ref: ${range.head}\n`, "latin1"),
    writeFile(join(into, "config"), configOf(range.generation.objectFormat)),
  ]);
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

/** Whether the directory has everything that git needs to recognise a repository. */
export async function isCompleteGitDir(dir: string): Promise<boolean> {
  const parts = await Promise.allSettled(["refs", "HEAD", "packed-refs", "config"].map((name) => stat(join(dir, name))));
  return parts.every(({ status }) => status === "fulfilled");
}

/** Undefined if all refs are packed. A loose ref cannot express a deletion, so deleting a stored ref rewrites `packed-refs`, as in git. */
function layersOf({ generation, refs, prefix }: RefRange): { readonly packed: RefRange; readonly loose: readonly RefEntry[] } | undefined {
  const storedBytes = generation.refTables.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
  if (!refs.older || storedBytes <= maxRewrittenBytes || !hasLooseRefs) return undefined;
  const changed = [...refs.newest.withPrefix(prefix)];
  const isLoose = ({ name, oid }: RefEntry) => !isZeroOid(oid) && looseName.test(name) && isRefName(name);
  const others = changed.filter((entry) => !isLoose(entry));
  const updates = others.map(({ name, oid, peeled }) => ({ ref: name, oldOid: "", newOid: oid, ...(peeled && { peeledOid: peeled }) }));
  return { packed: { generation, refs: refs.older.grow().update(updates), prefix }, loose: changed.filter(isLoose) };
}

function configOf(format: ObjectFormat): string {
  return format === "sha1"
    ? "[core]\n\trepositoryformatversion = 0\n\tbare = true\n"
    : "[core]\n\trepositoryformatversion = 1\n\tbare = true\n[extensions]\n\tobjectformat = sha256\n";
}
