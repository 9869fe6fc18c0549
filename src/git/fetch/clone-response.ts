import { createHash } from "node:crypto";
import type { ObjectFormat } from "../../refs/index.ts";
import { delimPkt, encodePkt, flushPkt } from "../protocol/pkt-line.ts";
import { sideBand } from "../protocol/side-band.ts";

/** A pack that the client downloads from a packfile URI. */
export interface RemotePack {
  /** The checksum at the pack's end, in hex. */
  readonly checksum: string;
  readonly url: string;
}

/**
 * The response to a clone that gets its objects from `remote` and from the pack `inline`, which may be empty and has no delta against a
 * remote object. Git's client downloads the remote packs sequentially, and fails if it cannot. It accepts nothing before this response, not
 * even a keep-alive packet.
 */
export function* packfileUrisResponse(remote: readonly RemotePack[], inline: Uint8Array): Generator<Uint8Array, void, undefined> {
  yield encodePkt("packfile-uris\n");
  for (const { checksum, url } of remote) yield encodePkt(`${checksum} ${url}\n`);
  yield delimPkt;
  yield encodePkt("packfile\n");
  yield* sideBand(1, inline);
  yield flushPkt;
}

/** A pack without objects. */
export function emptyPack(format: ObjectFormat): Uint8Array {
  const header = Buffer.from("PACK\0\0\0\x02\0\0\0\0", "latin1");
  return Buffer.concat([header, createHash(format).update(header).digest()]);
}
