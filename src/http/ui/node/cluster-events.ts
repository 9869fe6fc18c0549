import { type Clock, linkSignals } from "../../../base/index.ts";
import type { WebRequest } from "../../site/index.ts";
import { renderPart } from "../layout/document.tsx";
import { clusterParts } from "./cluster-parts.tsx";
import type { ClusterSnapshot, ClusterStatusSource } from "./cluster-status.ts";

const pollIntervalMs = 1000;
/** Proxies close idle connections. */
const heartbeatMs = 15_000;

const rendered = new WeakMap<ClusterSnapshot, Promise<ReadonlyMap<string, string>>>();

/** The HTML of the page's parts by id. Cached per snapshot, so that open pages share the rendering. */
function renderParts(snapshot: ClusterSnapshot): Promise<ReadonlyMap<string, string>> {
  const rendering = rendered.get(snapshot) ?? renderEach(snapshot);
  rendered.set(snapshot, rendering);
  return rendering;
}

async function renderEach(snapshot: ClusterSnapshot): Promise<ReadonlyMap<string, string>> {
  const parts = Object.entries(clusterParts(snapshot));
  return new Map(await Promise.all(parts.map(async ([id, part]) => [id, await renderPart(part)] as const)));
}

/** Streams the parts of the cluster page as server-sent events: all at first, then each one that changes. Ends when the node stops. */
export async function* clusterEvents(
  { signal, closing }: Pick<WebRequest, "signal" | "closing">,
  { cluster, clock }: { readonly cluster: Pick<ClusterStatusSource, "read">; readonly clock: Clock },
): AsyncGenerator<Uint8Array> {
  using ended = linkSignals(signal, closing);
  const sent = new Map<string, string>();
  let sentAtMs = clock.monotonic();
  while (!ended.signal.aborted) {
    const changed = [...(await renderParts(await cluster.read()))].filter(([id, html]) => sent.get(id) !== html);
    const isHeartbeatDue = clock.monotonic() - sentAtMs >= heartbeatMs;
    if (changed.length > 0 || isHeartbeatDue) {
      yield Buffer.from(changed.map(([id, html]) => `data: ${JSON.stringify({ id, html })}\n\n`).join("") || ":\n\n");
      sentAtMs = clock.monotonic();
    }
    for (const [id, html] of changed) sent.set(id, html);
    await clock.sleep(pollIntervalMs, ended.signal).catch(() => {});
  }
}
