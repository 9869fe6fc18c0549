import { allOrAbort, type ByteString, CodedError } from "../../base/index.ts";
import {
  type CommittedEntry,
  changedProtection,
  isRefName,
  type LocalPack,
  noSymbolicRefs,
  type ObjectFormat,
  type PackedRefTable,
  type ProtectionChange,
  RefStack,
} from "../../refs/index.ts";
import { type UploadScope, uploadPack } from "../artifacts/artifacts.ts";
import { storeRefs } from "../artifacts/store-refs.ts";
import type { TableMerge } from "../artifacts/table-merge.ts";
import { type ChangeDeps, type ChangeOptions, type ChangeRequest, changeRepository, newTransaction } from "../commit/change-repository.ts";
import type { PoolIncarnation } from "../lfs/lfs-keys.ts";
import { firstGeneration } from "../records/first-generation.ts";
import type { Generation } from "../records/generation.ts";
import type { Content } from "../records/successor.ts";
import { beginIncarnation, lastOfEndedIncarnation, newScope } from "./begin-incarnation.ts";

/** What a new repository starts with. */
export interface CreateOptions {
  readonly objectFormat: ObjectFormat;
  /** A full ref name. */
  readonly head: ByteString;
  /**
   * Whether the user chose `head`. If not, the first push that creates branches sets HEAD: to `main`, else `master`, else the first branch
   * in byte order. Default false.
   */
  readonly headChosen?: boolean;
  /** When the repository expires, in milliseconds since 1970. Default: 0, which means never. */
  readonly expiresAtMs?: number;
  /** The creating user, if known. */
  readonly actor?: string;
  /** Default: the repository is empty. */
  readonly content?: InitialContent;
}

/** The content of a repository's first generation. */
interface InitialContent {
  readonly refs: PackedRefTable;
  /** They hold the whole history of the refs. */
  readonly packs: readonly LocalPack[];
  /** The outbox entries that the creation commits. Default: none. */
  readonly outbox?: readonly CommittedEntry[] | undefined;
  /** Stores what belongs to the new incarnation outside its generations. Called before the commit, and again after a lost race. */
  readonly attach: (incarnation: PoolIncarnation, signal: AbortSignal) => Promise<void>;
}

/** Creates a repository with a new id and a new pool. */
export async function createRepository(
  path: string,
  { objectFormat, head, headChosen = false, expiresAtMs = 0, actor = "", content: initial }: CreateOptions,
  options: ChangeOptions & { readonly inlineRefTableBytes: number },
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation> {
  checkHead(path, head);
  const content = async (scope: UploadScope, limited: AbortSignal) => {
    if (!initial) return { head, headChosen, expiresAtMs };
    await initial.attach(scope, limited);
    const upload = (merge: TableMerge) => deps.refTables.upload(scope, merge, limited);
    const stack = RefStack.of(initial.refs, objectFormat);
    const { refTables, inlineRefTable } = await storeRefs({ refTables: [] }, stack, options.inlineRefTableBytes, upload, limited);
    const uploads = initial.packs.map((pack) => (own: AbortSignal) => uploadPack(deps.store, scope, pack, own));
    return { head, headChosen, expiresAtMs, refTables, inlineRefTable, packs: await allOrAbort(uploads, limited) };
  };
  return await beginIncarnation(
    { path, kind: "create", actor, outbox: initial?.outbox ?? [], objectFormat, content },
    options,
    deps,
    signal,
  );
}

/** See `RepositoryStorage.draft`. */
export async function draftRepository(
  path: string,
  { objectFormat, head }: CreateOptions,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<Generation> {
  checkHead(path, head);
  const before = await lastOfEndedIncarnation(path, deps, signal);
  const incarnation = { path, n: before?.n ?? 0, parentDigest: "", ...newScope(undefined, deps.random), objectFormat };
  return {
    ...firstGeneration(incarnation, newTransaction({ kind: "create", actor: "" }, options, deps)),
    head,
    digest: incarnation.repoId,
  };
}

interface Removal {
  readonly actor?: string;
  /** Remove only if the newest generation has expired by then. */
  readonly expiredAtMs?: number;
  /** Runs before each attempt, and throws to prevent the removal. */
  readonly check?: (signal: AbortSignal) => Promise<void>;
}

/** Removes a repository: writes a generation in state `deleted` that references no artifacts. */
export async function removeRepository(
  path: string,
  { actor = "", expiredAtMs, check }: Removal,
  options: ChangeOptions,
  deps: ChangeDeps,
  signal: AbortSignal,
): Promise<{ readonly generation: Generation; readonly written: boolean }> {
  const tombstone: Partial<Content> = {
    state: "deleted",
    refTables: [],
    inlineRefTable: new Uint8Array(),
    packs: [],
    symbolicRefs: noSymbolicRefs,
    commitGraph: undefined,
    expiresAtMs: 0,
    ancestors: [],
  };
  const change = async (base: Generation, limited: AbortSignal) => {
    await check?.(limited);
    return expiredAtMs === undefined || isExpired(base, expiredAtMs) ? tombstone : undefined;
  };
  return await changeRepository({ path, kind: expiredAtMs === undefined ? "remove" : "expire", actor, change }, options, deps, signal);
}

/** Whether a live repository's expiry time has passed. */
export function isExpired({ state, expiresAtMs }: Generation, nowMs: number): boolean {
  return state === "live" && expiresAtMs > 0 && expiresAtMs <= nowMs;
}

/** A change that needs no uploads, and its name in the record. */
export type SimpleChange = Pick<ChangeRequest, "kind" | "change">;

export function expiryChange(expiresAtMs: number): SimpleChange {
  return { kind: "set expiry", change: (base) => (base.expiresAtMs === expiresAtMs ? undefined : { expiresAtMs }) };
}

export function settingsChange(changes: Partial<Generation["settings"]>): SimpleChange {
  const change = ({ settings: known }: Generation) => {
    const settings = { ...known, ...changes };
    return settings.replicas === known.replicas && settings.placement === known.placement ? undefined : { settings };
  };
  return { kind: "set placement", change };
}

export function protectionChange(patterns: ProtectionChange): SimpleChange {
  const change = (base: Generation) => {
    const protectedBranches = changedProtection(base.protectedBranches, patterns);
    return protectedBranches && { protectedBranches };
  };
  return { kind: "set protection", change };
}

/** If `head` is a symbolic ref, HEAD gets its target. */
export function headChange(path: string, head: ByteString): SimpleChange {
  checkHead(path, head);
  const change = (base: Generation) => {
    const target = base.symbolicRefs.get(head) ?? head;
    return base.head === target && base.headChosen ? undefined : { head: target, headChosen: true };
  };
  return { kind: "set HEAD", change };
}

function checkHead(path: string, head: ByteString): void {
  if (!isRefName(head)) throw new CodedError("invalid_argument", "HEAD must name a reference below refs/", { relativePath: path });
}
