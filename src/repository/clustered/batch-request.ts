import type { RepositoryPin } from "../../cache/index.ts";
import type { CheckedTogether, Git } from "../../git/index.ts";
import type { PushRestrictions } from "../../refs/index.ts";
import type { PublishRequest } from "../../storage/index.ts";
import { isRestricted } from "../is-restricted.ts";
import { type DisconnectedRefsDeps, disconnectedRefs } from "./disconnected-refs.ts";
import { isApproved, type QueuedPush } from "./queued-push.ts";

export interface BatchRequestDeps extends DisconnectedRefsDeps {
  readonly git: Pick<Git, "disconnected" | "isFastForward">;
  readonly pushRestrictions?: PushRestrictions | undefined;
}

/** The request that commits all pushes of a batch or none. `quarantineDir` has their objects. */
export function batchRequest(
  pin: RepositoryPin,
  quarantineDir: string,
  members: readonly QueuedPush[],
  { pack, commands }: CheckedTogether,
  deps: BatchRequestDeps,
): PublishRequest {
  const { git, pushRestrictions } = deps;
  const pushes = members.map(({ push }) => push);
  return {
    path: pin.generation.path,
    base: pin.generation,
    updates: commands,
    atomic: pushes.length > 1 || pushes.some(({ atomic }) => atomic),
    packs: pack ? [pack] : [],
    keepsTargets: pushes.some(isApproved),
    keepsHead: pushes.some(({ isPush }) => isPush === false),
    pushes: pushes.length,
    actor: [...new Set(members.map(({ actor }) => actor).filter((actor) => actor !== ""))].join(", "),
    disconnected: (base, updates, signal) => disconnectedRefs(base, { quarantineDir, updates }, deps, signal),
    restrictions: pushes.some(isRestricted) ? pushRestrictions : undefined,
    isFastForward: (update, signal) => git.isFastForward(pin, quarantineDir, update, signal),
  };
}
