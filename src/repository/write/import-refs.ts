import { type Caller, CodedError, displayText, neverAborted, type RepositoryName } from "../../base/index.ts";
import { maxPushChanges } from "../../git/index.ts";
import { HooksRefused } from "../../hooks/index.ts";
import { isZeroOid, type RefUpdate } from "../../refs/index.ts";
import { checkHistory } from "../check-history.ts";
import type { Repositories, RepositoryWrite } from "../repositories.ts";
import { checkMoved, RefRefused } from "./ref-refused.ts";
import type { WriteRequest } from "./write-request.ts";

/** A repository whose refs are imported. */
export interface RefTarget {
  readonly repositories: Repositories;
  readonly name: RepositoryName;
  readonly caller: Caller;
}

/**
 * Yields a pack for the updates that delete nothing, and is called at most once. "stored" if the caller has verified that the repository has
 * their whole history.
 */
export type ImportedObjects = ((updates: readonly RefUpdate[]) => AsyncIterable<Uint8Array>) | "stored";

/**
 * Moves refs without hooks, in one transaction if possible. More than `batchSize` updates take several, and so does a ref `a/b` that replaces `a`
 * or the reverse. No ref moves before all objects are checked and stored. Errors: those of `Repositories.write`, `failed_precondition`.
 */
export async function importRefs(
  target: RefTarget,
  updates: readonly RefUpdate[],
  objects: ImportedObjects,
  signal: AbortSignal,
  batchSize: number = maxPushChanges,
): Promise<void> {
  const nonDeletions = updates.filter(({ newOid }) => !isZeroOid(newOid));
  const deletions = updates.filter(({ newOid }) => isZeroOid(newOid));
  const collides = collidesWith(nonDeletions);
  const clearing = batchesOf(deletions.filter(collides), batchSize);
  const moving = batchesOf([...nonDeletions, ...deletions.filter((update) => !collides(update))], batchSize);
  const isAtomic = clearing.length + moving.length <= 1;
  if (!isAtomic && objects !== "stored" && nonDeletions.length > 0) await storeObjects(target, nonDeletions, objects(nonDeletions), signal);
  const rest = isAtomic || objects === "stored" ? objects : undefined;
  let committed = 0;
  try {
    for (const batch of [...clearing, ...moving]) {
      await transact(target, batch, rest, signal);
      committed++;
    }
  } catch (error) {
    for (const batch of clearing.slice(0, committed)) await undo(target, batch);
    throw error;
  }
}

/** Stores a pack, and checks that the updates then lack no object. */
async function storeObjects(
  { repositories, name, caller }: RefTarget,
  updates: readonly RefUpdate[],
  pack: AsyncIterable<Uint8Array>,
  signal: AbortSignal,
): Promise<void> {
  {
    await using write = await repositories.write(name, signal, caller);
    await write.keep(pack, signal, "import");
  }
  await using version = await repositories.open(name, signal, { toWrite: true });
  await checkHistory(version, updates, signal);
}

async function transact(
  { repositories, name, caller }: RefTarget,
  updates: readonly RefUpdate[],
  objects: ImportedObjects | undefined,
  signal: AbortSignal,
): Promise<void> {
  await using write = await repositories.write(name, signal, caller);
  await importInto(write, updates, objects, signal);
}

/** Imports in one transaction, without hooks. In a draft, that creates the repository. Errors: those of `pushImport`. */
export async function importInto(
  write: RepositoryWrite,
  updates: readonly RefUpdate[],
  objects: ImportedObjects | undefined,
  signal: AbortSignal,
): Promise<void> {
  const kept = updates.filter(({ newOid }) => !isZeroOid(newOid));
  const pack = kept.length > 0 && typeof objects === "function" ? objects(kept) : undefined;
  await pushImport(write, { origin: "import", commands: updates, pack, known: objects === "stored" ? "history" : undefined }, signal);
}

/** Pushes existing history. Errors: those of `RepositoryWrite.push`, `failed_precondition` if a ref is rejected, `outcome_unknown`. */
export async function pushImport(
  write: RepositoryWrite,
  request: Omit<WriteRequest<AsyncIterable<Uint8Array>>, "atomic">,
  signal: AbortSignal,
): Promise<void> {
  const { origin, commands } = request;
  // A draft without refs becomes an empty repository.
  if (commands.length === 0) return void (await write.commit({ origin, commands, atomic: true, pack: undefined }, signal));
  const results = await write.push({ ...request, atomic: true }, signal);
  try {
    checkMoved(commands, results);
  } catch (error) {
    if (!(error instanceof RefRefused || error instanceof HooksRefused)) throw error;
    const { ref } = error.update;
    const reason = error instanceof HooksRefused ? error.message : error.fields["reason"];
    const source = origin === "bundle" ? "bundle" : "source";
    throw new CodedError("failed_precondition", `the repository refuses a ref of the ${source}: ${reason} (${displayText(ref)})`, { ref });
  }
}

/** Recreates deleted refs, also after a cancellation. The repository refuses that if their successors have arrived. */
async function undo(target: RefTarget, deletions: readonly RefUpdate[]): Promise<void> {
  const creations = deletions.map(({ ref, oldOid, newOid }) => ({ ref, oldOid: newOid, newOid: oldOid }));
  await transact(target, creations, undefined, neverAborted).catch((error: unknown) => {
    if (!CodedError.is(error)) throw error;
  });
}

/** Tests whether a ref's name is a directory of one of `others`, or the reverse. */
function collidesWith(others: readonly RefUpdate[]): (update: RefUpdate) => boolean {
  const names = new Set(others.map(({ ref }) => ref));
  const directories = new Set(others.flatMap(({ ref }) => parentsOf(ref)));
  return ({ ref }) => directories.has(ref) || parentsOf(ref).some((parent) => names.has(parent));
}

function parentsOf(ref: string): readonly string[] {
  return Array.from(ref.matchAll(/\//g), ({ index }) => ref.slice(0, index));
}

/** Splits more updates than one transaction takes. */
export function batchesOf(updates: readonly RefUpdate[], size: number = maxPushChanges): readonly (readonly RefUpdate[])[] {
  const batches: (readonly RefUpdate[])[] = [];
  for (let at = 0; at < updates.length; at += size) batches.push(updates.slice(at, at + size));
  return batches;
}
