import type { ModelNode } from "./nodes.ts";
import type { Life, World } from "./world.ts";

/** Where an operation runs. */
export interface Place {
  readonly world: World;
  readonly path: string;
  readonly nodeName: string;
}

export interface LivePlace extends Place {
  readonly life: Life;
  readonly node: ModelNode;
}

/** Resolves with false if the operation does not apply. So any part of a sequence is a sequence, which shrinking relies on. */
export type Operation<Args extends unknown[]> = (place: Place, ...args: Args) => Promise<boolean>;

/** An operation on a repository that exists. */
export function onLive<Args extends unknown[]>(run: (place: LivePlace, ...args: Args) => Promise<boolean>): Operation<Args> {
  return async (place, ...args) => {
    const life = place.world.lives.get(place.path);
    return life !== undefined && (await run({ ...place, life, node: await place.world.nodes.get(place.nodeName) }, ...args));
  };
}
