import { LRUCache } from "lru-cache";
import { type ByteString, CodedError, entryLimit } from "../../../base/index.ts";
import { typeOfMode } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { Attributes } from "../attributes/attributes.ts";
import { changedFiles } from "../diffs/changed-files.ts";
import { walkTree } from "../trees/list-tree.ts";
import type { PathEntry } from "../trees/path-entry.ts";
import { countLanguages } from "./count-languages.ts";
import type { Language } from "./language-table.ts";

type Version = Pick<RepositoryVersion, "output" | "readObject" | "describeObject" | "objectFormat">;

/** How much of a tree is written in a language. */
export interface LanguageSize {
  readonly language: Language;
  readonly sizeBytes: number;
}

/** The changed files are held in memory. */
const maxChanges = 100_000;

interface CountedTree {
  readonly oid: string;
  readonly fileCount: number;
  readonly totals: ReadonlyMap<Language, number>;
}

/** Computes the language statistics of trees. It updates a repository's last result from the diff, and caches results by tree id. */
export class TreeLanguages {
  readonly #byTree = new LRUCache<string, CountedTree>({ max: 2048 });
  readonly #lastByRepository = new LRUCache<string, CountedTree>(entryLimit(10_000));

  /**
   * The languages of the tree `treeOid`, the one with the most bytes first. `repository` is a cache key. Errors: those of
   * `RepositoryVersion.output` and `readObject`.
   */
  async of(version: Version, repository: string, treeOid: string, signal: AbortSignal): Promise<readonly LanguageSize[]> {
    const last = this.#lastByRepository.get(repository);
    const counted =
      this.#byTree.get(treeOid) ??
      (last && (await countDiff(version, last, treeOid, signal).catch(ignorePruned))) ??
      (await countTree(version, treeOid, signal));
    this.#byTree.set(treeOid, counted);
    this.#lastByRepository.set(repository, counted);
    const sizes = Array.from(counted.totals, ([language, sizeBytes]) => ({ language, sizeBytes }));
    return sizes.sort((a, b) => b.sizeBytes - a.sizeBytes || (a.language.name < b.language.name ? -1 : 1));
  }
}

async function countTree(version: Version, oid: string, signal: AbortSignal): Promise<CountedTree> {
  let fileCount = 0;
  const attributeFiles = new Set<ByteString>();
  // A walk of its own costs less than looking for this file in each directory.
  for await (const entries of walkTree(version, oid, {}, signal)) {
    fileCount += entries.length;
    for (const { path } of entries) if (isAttributeFile(path)) attributeFiles.add(path);
  }
  const totals = await countLanguages(version, walkTree(version, oid, {}, signal), new Attributes(version, oid, attributeFiles), signal);
  return { oid, fileCount, totals };
}

/** Undefined if the old tree is gone, the attributes have changed, or the diff is large. */
async function countDiff(version: Version, old: CountedTree, oid: string, signal: AbortSignal): Promise<CountedTree | undefined> {
  if (!(await version.describeObject(old.oid, {}, signal))) return undefined;
  const [removed, added]: [PathEntry[], PathEntry[]] = [[], []];
  for await (const file of changedFiles(version, [{ oldTree: old.oid, newTree: oid }], {}, signal)) {
    const { path, oldMode, mode } = file;
    if (isAttributeFile(path) || removed.length + added.length > Math.min(old.fileCount, maxChanges)) return undefined;
    if (oldMode !== 0) removed.push({ path, mode: oldMode, type: typeOfMode(oldMode), oid: file.oldOid });
    if (mode !== 0) added.push({ path, mode, type: typeOfMode(mode), oid: file.oid });
  }
  const attributes = new Attributes(version, oid);
  const totals = new Map(old.totals);
  for (const [entries, sign] of [
    [added, 1],
    [removed, -1],
  ] as const) {
    for (const [language, sizeBytes] of await countLanguages(version, [entries], attributes, signal)) {
      totals.set(language, (totals.get(language) ?? 0) + sign * sizeBytes);
      if (totals.get(language) === 0) totals.delete(language);
    }
  }
  return { oid, fileCount: old.fileCount + added.length - removed.length, totals };
}

/** A prune may have removed part of the old tree. A real failure comes back when the whole new tree is counted. */
function ignorePruned(error: unknown): undefined {
  if (!CodedError.is(error, "git_failed") && !CodedError.is(error, "corrupt")) throw error;
}

function isAttributeFile(path: ByteString): boolean {
  return path === ".gitattributes" || path.endsWith("/.gitattributes");
}
