import { CodedError, type Random, randomHex } from "../../base/index.ts";
import { isBranchPattern, maxProtectedBranches, type ProtectedBranches } from "../../refs/index.ts";
import type { ReadLeases } from "../leases/read-leases.ts";
import { firstGeneration } from "../records/first-generation.ts";
import type { Generation } from "../records/generation.ts";
import { encodeRepositoryPath, idByteCount, tombstonesPrefix } from "../records/keys.ts";
import { findMarker } from "../records/markers.ts";
import { readableUpTo, readStoredSlot, type SlotReadDeps } from "../records/stored-slot.ts";

/** What a restore or a removal builds on. */
export interface Base {
  /** Undefined if the path never had a repository. */
  readonly generation: Generation | undefined;
  /** If true, the newest record is damaged, and `generation` only stands in for it: it names no artifacts and must not be served. */
  readonly isStandIn: boolean;
  /** The record from which a stand-in was made. */
  readonly lastReadable?: Generation;
}

/**
 * The newest generation for an operator's change that replaces all content, and so does not need to read it. Errors: `store_unavailable`,
 * `failed_precondition`.
 */
export async function basePastDamage(
  path: string,
  deps: SlotReadDeps & { readonly random: Random; readonly leases: Pick<ReadLeases, "withPossibleHolders"> },
  signal: AbortSignal,
): Promise<Base> {
  const { reader } = deps;
  try {
    return { generation: await reader.newest(path, signal), isStandIn: false };
  } catch (error) {
    if (!CodedError.is(error, "corrupt")) throw error;
    const n = await reader.newestNumber(encodeRepositoryPath(path), signal);
    const slot = n === undefined ? undefined : await readStoredSlot(path, n, deps, signal);
    if (n === undefined || slot === undefined || slot.state === "missing") throw error;
    if (slot.state === "valid") {
      // The store contradicts what this node knew.
      reader.forget(path);
      return { generation: slot.generation, isStandIn: false };
    }
    const last = (await readableUpTo(path, n - 1, deps, signal)) ?? unknownIncarnation(path, deps.random);
    // The damaged record may be a removal. An incarnation with a tombstone must not continue, since collectors delete its files.
    const hasEnded = await findMarker(deps.store, tombstonesPrefix(last.poolId), last.repoId, signal);
    const protectedBranches = withLegiblePatterns(last.protectedBranches, slot.bytes);
    const generation = standIn({ ...last, protectedBranches, ...(hasEnded && { state: "deleted" }) }, n, slot.digest);
    return { generation: deps.leases.withPossibleHolders(generation), isStandIn: true, lastReadable: last };
  }
}

/** Assumes the worst of the unreadable records after `last`: each bumped both epochs, dropped every artifact and cancelled the expiry. */
function standIn(last: Generation, n: number, digest: string): Generation {
  const unreadable = n - last.n;
  return {
    ...last,
    n,
    digest,
    packs: [],
    refTables: [],
    commitGraph: undefined,
    lastDrop: n + 1,
    expiresAtMs: 0,
    gcEpoch: last.gcEpoch + unreadable,
    // Above that of any real record, so that whoever read one checks its objects again.
    pruneEpoch: last.pruneEpoch + unreadable + 1,
  };
}

/** The tag of the field `protected_branches`. */
const patternTag = Buffer.from([0xea, 0x01]);

/** Adds the patterns that can still be read in a damaged record, which may be the only one that has them. See also `repeatRecord`. */
function withLegiblePatterns(known: ProtectedBranches, damaged: Uint8Array): ProtectedBranches {
  const bytes = Buffer.from(damaged.buffer, damaged.byteOffset, damaged.length);
  const patterns = new Set(known);
  for (let at = bytes.indexOf(patternTag); at >= 0 && patterns.size < maxProtectedBranches; at = bytes.indexOf(patternTag, at + 1)) {
    // The length is a varint of one or two bytes.
    const [low = 0, high = 0] = bytes.subarray(at + 2, at + 4);
    const [start, length] = low < 0x80 ? [at + 3, low] : [at + 4, low - 0x80 + (high << 7)];
    const pattern = bytes.toString("latin1", start, start + length);
    if (pattern.length === length && isBranchPattern(pattern)) patterns.add(pattern);
  }
  return [...patterns].sort();
}

function unknownIncarnation(path: string, random: Random): Generation {
  const id = () => randomHex(random, idByteCount);
  const incarnation = { path, n: 0, parentDigest: "", repoId: id(), poolId: id(), objectFormat: "sha1" } as const;
  const transaction = { txid: id(), writer: "", writtenAtMs: 0, change: { kind: "", actor: "" } };
  return { ...firstGeneration(incarnation, transaction), state: "deleted", digest: "" };
}
