import type { Config } from "../../config/index.ts";
import type { Membership } from "../membership/membership.ts";
import type { NodeParts } from "../node-parts.ts";
import type { Takeover } from "../takeover/takeover.ts";
import { LoadMeter } from "./load-meter.ts";
import { LoadWatch } from "./load-watch.ts";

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
