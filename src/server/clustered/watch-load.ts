import type { Membership, Takeover } from "../../cluster/index.ts";
import { LoadMeter, LoadWatch } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import type { NodeParts } from "../node-parts.ts";

/** Adapts this node's share of repositories to its load until `signal` aborts. */
export async function watchLoad(
  { weight, adaptWeight }: Config["cluster"],
  deps: { readonly node: NodeParts; readonly membership: Membership; readonly takeover: Takeover },
  signal: AbortSignal,
): Promise<void> {
  const { node, membership, takeover } = deps;
  const meter = new LoadMeter({ clock: node.clock, packs: () => node.git.running });
  const watch = new LoadWatch(
    { weight, adaptsWeight: adaptWeight },
    {
      ...node,
      membership,
      shed: (newWeight, limited) => takeover.shed(newWeight, limited),
      read: () => meter.read(),
    },
  );
  await watch.run(signal);
}
