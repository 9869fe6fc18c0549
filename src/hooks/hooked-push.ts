import { type ByteString, type Caller, displayText, type RepositoryName, toByteString } from "../base/index.ts";
import type { HookDirectories, WriteToClient } from "../git/index.ts";
import type { RefUpdate } from "../refs/index.ts";

/** When hooks run. The names are those of git. */
export type HookPhase = "pre-receive" | "update" | "post-receive";

/** A push as hooks see it. */
export interface HookedPush {
  readonly repository: RepositoryName;
  readonly caller: Caller;
  readonly commands: readonly Pick<RefUpdate, "ref" | "oldOid" | "newOid">[];
  readonly pushOptions: readonly ByteString[];
}

/** Exposes the quarantined objects of a push to requests from its hooks, until it is disposed. */
export interface ExposedObjects extends Disposable {
  /** The name by which requests refer to the directory of these objects, relative to the repository. */
  readonly path: string;
}

/** The repository and the quarantined objects of a pending push. */
export interface InspectedDirectories extends HookDirectories {
  /** See `ExposedObjects.path`. Undefined if requests cannot read the objects. */
  readonly exposedPath?: string | undefined;
}

/** Why a push is refused. */
export interface Refusal {
  /** What git's client shows beside the ref. */
  readonly reason: string;
  /** An operator's hook, GitLab, GitLab's rate limit, or nobody: then the hook could not be run or did not respond. */
  readonly by: "hook" | "gitlab" | "busy gitlab" | "nobody";
  /** For API callers: GitLab's message, or the error if the hook itself gives none. */
  readonly message: string;
}

/** A refusal with the hooks' output up to that point. */
export interface RefusalWithOutput extends Refusal {
  readonly moment: Inspector["moment"];
  readonly stdout: Uint8Array;
  readonly stderr: Uint8Array;
}

/** The refusal of a push for which the hooks could not reach a decision. */
export function undecidedRefusal(reason: string, message = reason): Refusal {
  return { reason, by: "nobody", message };
}

/** A hook that may refuse a push before its refs are updated. */
export interface Inspector {
  readonly moment: "pre-receive" | "update";
  /** Whether it reads the refs in the git directory, which are costly to write there. Default false. */
  readonly readsRefs?: boolean;
  /**
   * Returns why the push is refused; undefined if it is allowed. In the "update" phase, the push has one command. Errors: the signal's
   * reason; anything else refuses the push as well.
   */
  ask(push: HookedPush, directories: InspectedDirectories, writeToClient: WriteToClient, signal: AbortSignal): Promise<Refusal | undefined>;
}

/** A hook that is notified of a push after its refs were updated. */
export interface Listener {
  /** Unique among the listeners of a repository. */
  readonly name: string;
  /** Returns whether the notification was delivered. Otherwise it is retried later. */
  notify(push: HookedPush, repository: WithDirectories, writeToClient: WriteToClient, signal: AbortSignal): Promise<boolean>;
}

/** Runs `work` on the directories of the repository as it is now. Errors: `repository_not_found`, and those of `work`. */
export type WithDirectories = <T>(work: (directories: HookDirectories) => Promise<T>, signal: AbortSignal) => Promise<T>;

/** Whether all ref names are valid UTF-8. Other names would reach a text-based hook as those of other refs. */
export function hasUtf8Names({ commands }: Pick<HookedPush, "commands">): boolean {
  return commands.every(({ ref }) => toByteString(displayText(ref)) === ref);
}

/** The reason with which a text-based hook refuses other names. */
export const nonUtf8Reason = "the server's hooks only take names in UTF-8";

/** The lines that git gives to its hooks: old value, new value and name of each ref. */
export function commandLines({ commands }: Pick<HookedPush, "commands">): ByteString {
  return commands.map(({ oldOid, newOid, ref }) => `${oldOid} ${newOid} ${ref}\n`).join("");
}
