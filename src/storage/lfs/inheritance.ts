import type { ObjectStore } from "../../objectstore/index.ts";
import { damageError } from "../records/damage-error.ts";
import { digestOfBytes } from "../records/generation.ts";
import { inheritanceKey, type PoolIncarnation } from "./lfs-keys.ts";

/** An incarnation from which a repository was forked, directly or through other forks. */
export interface Ancestor {
  readonly repoId: string;
  /** The fork's sequence number. The fork reads what was accepted while there were fewer forks. */
  readonly fork: number;
}

const maxInheritanceBytes = 1024 * 1024;

/** Writes one line for each ancestor, then their SHA-256. Commit bdc00960 ignores what follows the last line. */
export async function writeInheritance(
  store: ObjectStore,
  incarnation: PoolIncarnation,
  ancestors: readonly Ancestor[],
  signal: AbortSignal,
): Promise<void> {
  const lines = ancestors.map(({ repoId, fork }) => `${repoId} ${fork}\n`).join("");
  await store.put(inheritanceKey(incarnation), Buffer.from(lines + digestOfBytes(Buffer.from(lines))), signal);
}

/** The incarnations whose LFS objects a repository reads, nearest first. Errors: `corrupt`, `store_unavailable`. */
export async function readInheritance(store: ObjectStore, incarnation: PoolIncarnation, signal: AbortSignal): Promise<readonly Ancestor[]> {
  const key = inheritanceKey(incarnation);
  const damaged = () => damageError("the list of a fork's inherited LFS objects is damaged", { key });
  const bytes = Buffer.from((await store.get(key, maxInheritanceBytes, signal)) ?? []);
  const lines = bytes.toString("latin1").split("\n");
  const checksum = lines.pop() ?? "";
  if (checksum !== "" && checksum !== digestOfBytes(bytes.subarray(0, -checksum.length))) throw damaged();
  return lines.map((line) => {
    const [, repoId, fork] = /^([0-9a-f]{32}) ([1-9]\d{0,14})$/.exec(line) ?? [];
    if (repoId === undefined) throw damaged();
    return { repoId, fork: Number(fork) };
  });
}
