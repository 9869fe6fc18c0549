import { createHash } from "node:crypto";
import type { Generation } from "../../../src/storage/index.ts";
import { artifactsOf } from "../../../src/storage/records/generation.ts";
import { decodeGeneration } from "../../../src/storage/records/generation-codec.ts";
import { artifactKey, parseArtifactName, slotOfKey } from "../../../src/storage/records/keys.ts";
import { idOf, type Objects, parsePack, walk, zero } from "./objects.ts";

export type Refs = ReadonlyMap<string, string>;

/** A generation that is in the store, with what the test reads in its artifacts. */
export interface Entry {
  readonly generation: Generation;
  readonly refs: Refs;
  readonly packs: readonly Objects[];
  /** The keys of its artifacts. */
  readonly needs: ReadonlySet<string>;
  readonly atMs: number;
}

export interface LedgerDeps {
  readonly has: (key: string) => boolean;
  readonly nowMs: () => number;
  /** How long what a replaced generation names must stay. */
  readonly keepMs: number;
}

/** What may change refs or packs, by the kind of the change. Other kinds leave both as they are. */
const changesRefs = new Set(["push", "restore"]);
const changesPacks = new Set(["push", "restore", "compact", "prune"]);

/**
 * Follows every write that the store applies, and checks what must hold at every moment: generations form one chain, nothing that a live
 * generation needs is missing, refs change only where somebody changed them, and no content of a removed repository comes back.
 */
export class Ledger {
  readonly chains = new Map<string, Entry[]>();
  /** The first broken rule. */
  violation: string | undefined;
  readonly #deps: LedgerDeps;
  readonly #contents = new Map<string, Objects | Refs>();
  readonly #lives = new Set<string>();
  /** The refs with which a repository may begin or be restored, by who does it. */
  readonly #announced = new Map<string, Refs>();

  constructor(deps: LedgerDeps) {
    this.#deps = deps;
  }

  /** Says that `actor` begins or restores a repository with these refs. */
  announce(actor: string, refs: Refs): void {
    this.#announced.set(actor, refs);
  }

  entry({ path, n }: Pick<Generation, "path" | "n">): Entry | undefined {
    return this.chains.get(path)?.[n - 1];
  }

  newest(path: string): Entry | undefined {
    return this.chains.get(path)?.at(-1);
  }

  /** The first object that `oid` needs and that neither the generation nor `own` has. */
  missing(base: Generation, oid: string, own: readonly Objects[]): number | undefined {
    return walk([idOf(oid)], [...(this.entry(base)?.packs ?? []), ...own]).missing;
  }

  break(problem: string): void {
    this.violation ??= problem;
  }

  /** An artifact was written. */
  wrote(key: string, bytes: Uint8Array): void {
    const name = key.slice(key.lastIndexOf("/") + 1);
    const parts = parseArtifactName(name);
    if (!parts) return;
    if (createHash("sha256").update(bytes).digest("hex") !== parts.sha256) this.break(`${key} does not match its digest`);
    if (parts.ext === "pack") this.#contents.set(name, parsePack(bytes));
    if (parts.ext === "refs") this.#contents.set(name, parseRefs(bytes));
  }

  /** A record was created. */
  created(key: string, bytes: Uint8Array): void {
    const encodedPath = key.split("/")[1] ?? "";
    const n = slotOfKey(encodedPath, key);
    if (n === undefined) return;
    const generation = decodeGeneration(bytes, { n });
    const { path } = generation;
    const chain = this.chains.get(path) ?? [];
    this.chains.set(path, chain);
    if (n !== chain.length + 1) {
      this.break(`${path}: generation ${n} was written when ${chain.length} was the newest`);
      return;
    }
    const entry = this.#read(generation);
    const problem = this.#problemOf(chain.at(-1), entry);
    if (problem) this.break(`${path}: generation ${n} (${generation.change?.kind ?? "unknown kind"}) ${problem}`);
    this.#lives.add(generation.repoId);
    chain.push(entry);
  }

  /** An object is being deleted. */
  deleted(key: string): void {
    if (!key.startsWith("pools/") || !this.#deps.has(key)) return;
    const keptSinceMs = this.#deps.nowMs() - this.#deps.keepMs;
    for (const [path, chain] of this.chains) {
      for (let at = chain.length - 1; at >= 0; at--) {
        const replacedMs = chain[at + 1]?.atMs ?? Number.POSITIVE_INFINITY;
        if (replacedMs < keptSinceMs) break;
        if (!chain[at]?.needs.has(key)) continue;
        const state = at === chain.length - 1 ? "the newest" : "replaced a short time ago";
        this.break(`${path}: generation ${at + 1}, ${state}, needs ${key}, which was deleted`);
      }
    }
  }

  #read(generation: Generation): Entry {
    const refs = new Map<string, string>();
    const tables = generation.refTables.map(({ name }) => this.#contents.get(name) as Refs | undefined);
    for (const table of [...tables, parseRefs(generation.inlineRefTable)]) {
      for (const [ref, oid] of table ?? []) {
        if (oid === zero) refs.delete(ref);
        else refs.set(ref, oid);
      }
    }
    const packs = generation.packs.map(({ pack }) => (this.#contents.get(pack.name) ?? new Map()) as Objects);
    const needs = new Set(artifactsOf(generation).map(({ name }) => artifactKey(generation.poolId, name)));
    return { generation, refs, packs, needs, atMs: this.#deps.nowMs() };
  }

  #problemOf(before: Entry | undefined, entry: Entry): string | undefined {
    const { generation, refs, packs, needs } = entry;
    const old = before?.generation;
    if (generation.parentDigest !== (old?.digest ?? "")) return "does not continue the one before it";
    for (const key of needs) if (!this.#deps.has(key)) return `names ${key}, which is not in the store`;
    const { missing } = walk([...refs.values()].map(idOf), packs);
    if (missing !== undefined) return `lacks object ${missing}, which a ref reaches`;
    if (generation.state === "deleted") return undefined;
    if (old?.state === "live")
      return old.repoId === generation.repoId ? changeProblem(before as Entry, entry) : "replaces a live repository";
    if (this.#lives.has(generation.repoId)) return "brings a removed repository back";
    const announced = this.#announced.get(generation.change?.actor ?? "");
    if (generation.change && !sameRefs(refs, announced ?? new Map())) return "begins a repository with foreign refs";
    return undefined;
  }

  /** Checks that a restored repository has the refs that were asked for. */
  checkRestored({ generation, refs }: Entry): void {
    if (!sameRefs(refs, this.#announced.get(generation.change?.actor ?? "") ?? new Map()))
      this.break(`${generation.path}: wrong refs restored`);
  }
}

function changeProblem(before: Entry, { generation, refs }: Entry): string | undefined {
  const { change, packs } = generation;
  if (!change) return undefined;
  if (!changesRefs.has(change.kind) && !sameRefs(refs, before.refs)) return "changes a ref without a push";
  const names = ({ packs: list }: Pick<Generation, "packs">) => list.map(({ pack }) => pack.name).join();
  return changesPacks.has(change.kind) || names({ packs }) === names(before.generation) ? undefined : "changes packs";
}

function sameRefs(a: Refs, b: Refs): boolean {
  return a.size === b.size && [...a].every(([ref, oid]) => b.get(ref) === oid);
}

/** Reads packed-refs text, without the code under test. */
function parseRefs(bytes: Uint8Array): Refs {
  const refs = new Map<string, string>();
  if (bytes.length === 0) return refs;
  for (const line of Buffer.from(bytes).toString("latin1").split("\n").slice(1, -1)) refs.set(line.slice(41), line.slice(0, 40));
  return refs;
}
