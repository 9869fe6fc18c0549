import { neverAborted } from "../../../src/base/index.ts";
import type { CallContext, CallSidechannel } from "../../../src/grpc/server/index.ts";

/** A call whose client sends `requests` over a sidechannel. `sent` is what it gets there. */
export function callWithSidechannel(
  call: CallContext,
  ...requests: readonly string[]
): { call: CallContext; sent: string[]; isEnded: boolean } {
  const seen = { sent: [] as string[], isEnded: false };
  const channel: CallSidechannel = {
    requests: (async function* () {
      for (const text of requests) yield Buffer.from(text, "latin1");
    })(),
    signal: neverAborted,
    write: async (bytes) => void seen.sent.push(Buffer.from(bytes).toString("latin1")),
    end: async () => {
      seen.isEnded = true;
    },
    [Symbol.dispose]: () => {},
  };
  return Object.assign(seen, { call: { ...call, openSidechannel: async () => channel } });
}
