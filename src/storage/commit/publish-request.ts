import type { ByteString } from "../../base/index.ts";
import type { CommittedEntry, LocalPack, PushRestrictions, RefResult, RefUpdate } from "../../refs/index.ts";
import type { Generation, Pack } from "../records/generation.ts";

export interface PublishRequest {
  readonly path: string;
  /** The generation the caller checked its objects against. */
  readonly base: Generation;
  /** If empty, the objects are stored unreachable until the repository is pruned. */
  readonly updates: readonly RefUpdate[];
  /** All or none. */
  readonly atomic: boolean;
  readonly packs: readonly LocalPack[];
  /** Other writes that run beside the uploads, and must be durable before the record is sent. If it rejects, nothing is committed. */
  readonly prerequisite?: Promise<unknown> | undefined;
  /** The outbox entries that these results of `updates` commit, for the record. Called after `prerequisite`. Default: none. */
  readonly committedEntries?: (results: readonly RefResult[]) => readonly CommittedEntry[];
  /** The pushing user, if known. */
  readonly actor?: string;
  /** Whether HEAD is left unchanged even if this creates the first branch. Default false. */
  readonly keepsHead?: boolean;
  /** Whether it fails with `conflict` if a symbolic ref redirects an update in another way than in `base`. Default false. */
  readonly keepsTargets?: boolean;
  /** How many client pushes the updates come from. Default 1. */
  readonly pushes?: number;
  /**
   * Returns the refs whose new value is not connected in `base`. Called before committing on a generation other than the request's `base`,
   * if that one has since lost packs or was pruned.
   */
  readonly disconnected: (base: Generation, updates: readonly RefUpdate[], signal: AbortSignal) => Promise<readonly ByteString[]>;
  /** What is forbidden on all branches, not only on protected ones. Default: nothing. */
  readonly restrictions?: PushRestrictions | undefined;
  /** Whether an update's new commit has its old one in its history. Called only if a rule depends on that. Default: none has. */
  readonly isFastForward?: (update: RefUpdate, signal: AbortSignal) => Promise<boolean>;
}

export interface PublishResult {
  /** The generation that the push was committed in, or else the newest one that was seen. */
  readonly generation: Generation;
  /** In the order of the request's updates. */
  readonly results: readonly RefResult[];
  /** The request's packs as stored. */
  readonly packs: readonly Pack[];
}
