import { CodedError } from "../../base/index.ts";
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

/** Every release reads a list of this size. */
const maxNewInheritanceBytes = 1024 ** 2;
/** The bound of reads. Releases up to 0.2.0 did not check what they wrote. */
const maxInheritanceBytes = 2 * maxNewInheritanceBytes;

/** Writes one line for each ancestor, then their SHA-256. Commit bdc00960 ignores what follows the last line. Errors: `limit_exceeded`. */
export async function writeInheritance(
  store: ObjectStore,
  incarnation: PoolIncarnation,
  ancestors: readonly Ancestor[],
  signal: AbortSignal,
): Promise<void> {
  const lines = ancestors.map(({ repoId, fork }) => `${repoId} ${fork}\n`).join("");
  const bytes = Buffer.from(lines + digestOfBytes(Buffer.from(lines)));
  if (bytes.length > maxNewInheritanceBytes) {
    const message = "the repository would inherit LFS objects from too many others; import it into a new repository";
    throw new CodedError("limit_exceeded", message, { ancestors: ancestors.length });
  }
  await store.put(inheritanceKey(incarnation), bytes, signal);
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
