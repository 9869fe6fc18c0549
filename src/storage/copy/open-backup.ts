// A restore or repair from a backup has two ends: the command opens the store, and the node reads it through the command.
import type { BackupReader, StoreReader } from "../../base/index.ts";
import type { OpenObjectStoreDeps } from "../../objectstore/index.ts";
import { Backup, type BackupDeps } from "../backup/backup.ts";
import { readerOf, readOnlyStore } from "../backup/read-only-store.ts";
import { ifDamaged } from "../records/damage-error.ts";
import { readClusterId } from "../records/recorded-id.ts";
import { identifySource } from "./claim-target.ts";
import { requestMarginMs } from "./copy-between-stores.ts";
import { readCopyState } from "./copy-state.ts";
import { openSource } from "./copy-store.ts";
import { withFannedOutSlots } from "./other-layout.ts";

/** The command's end. Errors: `bad_config`; `failed_precondition` if the store holds no cluster or no finished pass; `store_unavailable`. */
export async function openStoreReader(url: string, deps: OpenObjectStoreDeps, signal: AbortSignal): Promise<StoreReader & AsyncDisposable> {
  const store = withFannedOutSlots(await openSource(url, "--from", deps));
  try {
    await identifySource({ ...deps, source: store }, signal);
  } catch (error) {
    await store[Symbol.asyncDispose]();
    throw error;
  }
  return { ...readerOf({ ...deps, store }), [Symbol.asyncDispose]: () => store[Symbol.asyncDispose]() };
}

/** The node's end. */
export async function openBackup(reader: BackupReader, deps: Omit<BackupDeps, "source" | "expect">, signal: AbortSignal): Promise<Backup> {
  const source = readOnlyStore(reader);
  const state = await readCopyState({ ...deps, store: source }, signal).catch(ifDamaged(undefined));
  const isOfThisStore = state !== undefined && state.phase !== "served" && state.sourceId === (await readClusterId(deps.store, signal));
  const copiedAtMs = isOfThisStore ? state.currentAtMs + requestMarginMs : undefined;
  return new Backup(copiedAtMs, { ...deps, source, expect: (bytes) => reader.expect(bytes) });
}
