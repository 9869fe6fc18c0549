import type { ByteString } from "../../base/index.ts";
import type { KnownObjects, Strictness } from "../../git/index.ts";
import type { EnqueuedPush } from "../../hooks/index.ts";
import type { LocalPack, RefUpdate } from "../../refs/index.ts";

/** What a write may do, and what it is subject to. Protected branches apply to every origin. */
interface OriginRules {
  /** Whether hooks run, GitLab's among them. */
  readonly hooks: boolean;
  /** Whether `receive.denyDeletes` and `receive.denyNonFastForwards` apply. */
  readonly restrictions: boolean;
  /** Whether the rules of `git receive-pack` apply: it changes no hidden ref or checked-out branch, and does not delete HEAD's branch. */
  readonly receivePackRules: boolean;
  /** Whether a repository's first branch becomes its default branch, unless a user has chosen one. */
  readonly setsHead: boolean;
  /** How its objects and the names of its new refs are checked. */
  readonly checks: Strictness;
}

export const originRules = {
  /** A push by git. */
  client: { hooks: true, restrictions: true, receivePackRules: true, setsHead: true, checks: "strict" },
  /** A client's existing history, in a bundle. */
  bundle: { hooks: true, restrictions: true, receivePackRules: true, setsHead: true, checks: "lenient" },
  /** A user's change through the JSON API or `gitaly repo commit`. */
  api: { hooks: true, restrictions: true, receivePackRules: false, setsHead: true, checks: "strict" },
  /** A user's change through Gitaly's RPCs. GitLab applies its own restrictions, and sets HEAD itself. */
  operation: { hooks: true, restrictions: false, receivePackRules: false, setsHead: false, checks: "strict" },
  /** Bookkeeping of GitLab or of the node, such as the refs of merge requests. */
  internal: { hooks: false, restrictions: false, receivePackRules: false, setsHead: false, checks: "strict" },
  /** A copy of another repository or of a backup. */
  import: { hooks: false, restrictions: false, receivePackRules: false, setsHead: false, checks: "lenient" },
} as const satisfies Record<string, OriginRules>;

export type Origin = keyof typeof originRules;

/** A request to move refs. `Pack` is the form that its objects have: a stream or a buffer before their checks, and files after them. */
export interface WriteRequest<Pack = LocalPack> {
  readonly origin: Origin;
  readonly commands: readonly RefUpdate[];
  /** Whether it moves all refs or none. */
  readonly atomic: boolean;
  /** The objects that the repository may lack. Undefined if there are none. */
  readonly pack: Pack | undefined;
  /** What is known of the objects without checking them. Default: nothing. */
  readonly known?: KnownObjects | undefined;
  /** The values of `git push -o`. Default: none. */
  readonly pushOptions?: readonly ByteString[] | undefined;
  /**
   * Set by the pipeline if hooks have seen the commands. No ref may move before the outbox is written, or if a symbolic ref would redirect
   * a command in another way than they saw.
   */
  readonly outbox?: EnqueuedPush | undefined;
}
