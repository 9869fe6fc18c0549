import type { MemberView } from "../../../routing/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { memberMessage } from "./member-message.ts";

/**
 * WatchRing: sends the ring now, and again whenever it or its sites change, until the call ends. A slow reader may miss intermediate rings,
 * but always gets the newest.
 */
export function watchRing(deps: Pick<ServicesDeps, "routingView" | "onViewChange">) {
  let newest: { readonly view: MemberView; readonly message: ResponseOf<"WatchRing">; readonly text: string } | undefined;
  /** Builds each view's message once for all watchers. */
  const describe = (view: MemberView) => {
    if (newest?.view !== view) {
      const message = ringMessage(view);
      newest = { view, message, text: JSON.stringify(message) };
    }
    return newest;
  };
  return async function* (_request: RequestOf<"WatchRing">, call: CallContext): AsyncGenerator<ResponseOf<"WatchRing">> {
    const { signal } = call;
    let changed = true;
    let wake = () => {};
    using _subscription = deps.onViewChange(() => {
      changed = true;
      wake();
    });
    const onAbort = () => wake();
    signal.addEventListener("abort", onAbort);
    try {
      let sent = "";
      while (!signal.aborted) {
        if (!changed) {
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
          continue;
        }
        changed = false;
        const { message, text } = describe(deps.routingView("grpc"));
        if (text === sent) continue;
        sent = text;
        yield message;
      }
    } finally {
      signal.removeEventListener("abort", onAbort);
    }
  };
}

function ringMessage({ members, ring }: MemberView): ResponseOf<"WatchRing"> {
  const sites = new Set(ring.sites.map(({ name }) => name));
  return {
    ringFingerprint: ring.fingerprint,
    replicas: ring.replicas,
    hashSeed: String(ring.seed),
    // The load changes all the time, and each change would go to every client.
    sites: members.filter(({ name }) => sites.has(name)).map((member) => memberMessage({ ...member, loadPercent: 0, conflicts: [] })),
  };
}
