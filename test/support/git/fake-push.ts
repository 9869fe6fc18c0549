import { MemoryBudget, systemClock } from "../../../src/base/index.ts";
import { defaultGitOptions, type Git, type OpenQuarantine } from "../../../src/git/index.ts";
import { encodePkt, flushPkt } from "../../../src/git/protocol/pkt-line.ts";
import { ReceivePack } from "../../../src/git/push/receive-pack.ts";

export const fakePack = { packFile: "/q/pack", indexFile: "/q/idx", objectCount: 3 };
export const creation = { ref: "refs/heads/a", oldOid: "0".repeat(40), newOid: "1".repeat(40) };

/** An atomic push of `creation`. Its pack is too damaged for a batch, and long enough to be read at once. */
export const pushOfCreation = Buffer.concat([
  encodePkt(`${creation.oldOid} ${creation.newOid} ${creation.ref}\0report-status atomic`),
  flushPkt,
  Buffer.alloc(129 * 1024),
]);

/** A git that speaks the real protocol, and finds `fakePack` and no fault in every push. */
export function fakePushGit(
  overrides: (...opened: Parameters<Git["quarantine"]>) => Partial<OpenQuarantine> = () => ({}),
): Pick<Git, "receivePack" | "quarantine"> {
  const accepting: Partial<OpenQuarantine> = {
    receive: (body) => body.drain(Number.POSITIVE_INFINITY).then(() => fakePack),
    examine: async () => ({ refusals: new Map(), peeled: new Map(), lacksObjects: false }),
  };
  return {
    receivePack: (body, options, signal) =>
      new ReceivePack(body, { ...defaultGitOptions, ...options, clock: systemClock, memory: new MemoryBudget() }, signal),
    quarantine: async (...opened) => ({ ...accepting, ...overrides(...opened) }) as OpenQuarantine,
  };
}
