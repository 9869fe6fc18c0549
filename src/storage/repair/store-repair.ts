import { inBatches, type StoreDeps } from "../../objectstore/index.ts";
import { artifactDamage } from "../artifacts/check-artifact.ts";
import type { Backup } from "../backup/backup.ts";
import type { ChangeDeps, ChangeOptions } from "../commit/change-repository.ts";
import { isUnreadable } from "../records/damage-error.ts";
import { formatOf } from "../records/formats.ts";
import type { Artifact, Generation } from "../records/generation.ts";
import { firstOfIncarnation } from "../records/incarnation-span.ts";
import { artifactKey, encodeRepositoryPath, forkMarkersPrefix } from "../records/keys.ts";
import { missingMarkers, writeMarkers } from "../records/markers.ts";
import { readableUpTo, readStoredSlot, type SlotReadDeps } from "../records/stored-slot.ts";
import { RepositoryScan } from "../scan/repository-scan.ts";
import { checkChain } from "./check-chain.ts";
import { checkKnownRecord } from "./check-known-record.ts";
import { checkLfs } from "./check-lfs.ts";
import { dropOptional } from "./drop-optional.ts";
import { type CheckOptions, type Findings, mergeFindings, problem, repairable, repairFromBackup } from "./findings.ts";
import { restoreNewestRecords } from "./restore-records.ts";

/** Finds and repairs damage in the store. Errors: `store_unavailable`; with `repair`, also `store_refuses_writes` and `conflict`. */
export interface StoreRepair {
  /** In pages, the paths of the repositories that are live or whose newest record cannot be read. */
  paths(signal: AbortSignal): AsyncIterable<readonly string[]>;
  /** Compares the newest generation that this node knows with the store. With `repair`, writes its record again. */
  checkKnownRecord(path: string, repair: boolean, signal: AbortSignal): Promise<Findings>;
  /** Copies the newest records from a backup, if the store has lost or damaged them. */
  restoreNewestRecords(path: string, backup: Backup, signal: AbortSignal): Promise<Findings>;
  /** The store's newest generation, whatever this node knows, or the problem with its record. Undefined if the path has no record. */
  storedNewest(path: string, signal: AbortSignal): Promise<Generation | Findings | undefined>;
  /** Checks the earlier records, the markers, and the LFS objects and locks of a live repository. */
  check(newest: Generation, options: CheckOptions, signal: AbortSignal): Promise<Findings & { readonly generations: number }>;
  /** What is wrong with the store's copy of an artifact; undefined if nothing is. Without `content`, compares only the size. */
  artifactDamage(generation: Generation, artifact: Artifact, content: boolean, signal: AbortSignal): Promise<string | undefined>;
  /** The bytes of a ref table, if this node has them in memory. */
  refTableBytes(artifact: Artifact): Uint8Array | undefined;
  /** Writes a generation without some artifacts for which `isOptional` holds. Returns the newest generation. */
  dropOptional(generation: Generation, artifacts: readonly Artifact[], signal: AbortSignal): Promise<Generation>;
  /** Replaces the store's copy of an artifact. The caller has compared the file with the artifact's digest. */
  upload(generation: Generation, artifact: Artifact, file: string, signal: AbortSignal): Promise<void>;
}

interface StoreRepairDeps extends ChangeDeps {
  /** Throws unless the store accepts writes. */
  readonly checkWritable: () => void;
}

/** Creates the checks and repairs of the node `options.writer`. */
export function createStoreRepair(options: ChangeOptions, deps: StoreRepairDeps): StoreRepair {
  return {
    paths: (signal) => pathsToCheck(deps, signal),
    async checkKnownRecord(path, repair, signal) {
      if (repair) deps.checkWritable();
      return await checkKnownRecord(path, { node: options.writer, repair }, deps, signal);
    },
    async restoreNewestRecords(path, backup, signal) {
      deps.checkWritable();
      return await restoreNewestRecords(path, backup, deps, signal);
    },
    storedNewest: (path, signal) => storedNewest(path, deps, signal),
    async check(newest, checkOptions, signal) {
      const { repair } = checkOptions;
      if (repair) deps.checkWritable();
      const chain = await checkChain(newest, checkOptions, deps, signal);
      const markers = await checkMarkers(newest, repair, deps, signal);
      return { ...chain, ...mergeFindings([chain, markers, await checkLfs(newest, checkOptions, deps, signal)]) };
    },
    artifactDamage: ({ poolId }, artifact, content, signal) => artifactDamage(deps.store, poolId, artifact, content, signal),
    refTableBytes: (artifact) => deps.refTables.bytesOf(artifact),
    async dropOptional(generation, artifacts, signal) {
      deps.checkWritable();
      return await dropOptional(generation, new Set(artifacts.map(({ name }) => name)), options, deps, signal);
    },
    async upload({ poolId }, { name, sizeBytes }, file, signal) {
      deps.checkWritable();
      await deps.store.put(artifactKey(poolId, name), { file, sizeBytes }, signal);
    },
  };
}

async function storedNewest(path: string, deps: SlotReadDeps, signal: AbortSignal): Promise<Generation | Findings | undefined> {
  const n = await deps.reader.newestNumber(encodeRepositoryPath(path), signal);
  if (n === undefined) return undefined;
  const slot = await readStoredSlot(path, n, deps, signal);
  if (slot.state === "valid") return slot.generation;
  const last = await readableUpTo(path, n - 1, deps, signal);
  const undo = last?.state === "live" ? `gitaly repo restore --generation ${last.n}` : "gitaly repo rm";
  return problem(
    `the newest generation, ${n}, is ${slot.state} (${slot.key}): unless a node has a copy, ${repairFromBackup}, or give it up with ${undo}`,
  );
}

/** Checks the markers that tell collectors that a live repository uses its pool. Their bodies matter only until its first record exists. */
async function checkMarkers(newest: Generation, repair: boolean, deps: SlotReadDeps, signal: AbortSignal): Promise<Findings> {
  const found: Findings[] = [];
  for (const key of await missingMarkers(newest, deps, signal)) {
    if (!repair && (await mayPredateMarker(key, newest, deps, signal))) continue;
    const write = async () => {
      await writeMarkers(deps.store, [key], newest.path, signal);
      return "written again";
    };
    found.push(await repairable(`the marker ${key} is missing`, repair, write));
  }
  return mergeFindings(found);
}

/** Earlier releases wrote no second marker for a fork, so its absence is no damage there. The next collection writes it. */
async function mayPredateMarker(key: string, newest: Generation, deps: SlotReadDeps, signal: AbortSignal): Promise<boolean> {
  return key.startsWith(forkMarkersPrefix(newest.poolId)) && (await firstOfIncarnation(newest, deps, signal)).format < formatOf.checksum;
}

/**
 * In pages, the paths of the repositories that are live or whose newest record cannot be read. Where only that record had the path, gives
 * the digest from its key.
 */
async function* pathsToCheck(deps: StoreDeps, signal: AbortSignal): AsyncGenerator<readonly string[]> {
  const scan = new RepositoryScan(deps);
  for await (const page of scan.pages(signal)) {
    const paths: string[] = [];
    await inBatches(page, async (repository) => {
      try {
        const newest = await scan.newest(repository, signal);
        if (newest?.state === "live") paths.push(newest.path);
      } catch (error) {
        if (!isUnreadable(error)) throw error;
        paths.push(repository.path ?? repository.encodedPath);
      }
    });
    yield paths;
  }
}
