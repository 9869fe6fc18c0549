import type { ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";

const sliceBytes = 1024 ** 2;

/** Sends the bodies of objects for the small S3 server, and counts their bytes. */
export class FrontSender {
  sentBytes = 0;
  readonly #bytesPerSecond: number | undefined;

  /** The limit applies to each response. */
  constructor(bytesPerSecond: number | undefined) {
    this.#bytesPerSecond = bytesPerSecond;
  }

  /** Stops if the client leaves. */
  async send(response: ServerResponse, bytes: Uint8Array): Promise<void> {
    const startedMs = performance.now();
    for (let at = 0; at < bytes.length && !response.destroyed; at += sliceBytes) {
      const slice = bytes.subarray(at, at + sliceBytes);
      const aheadMs = this.#bytesPerSecond ? ((at + slice.length) / this.#bytesPerSecond) * 1000 - (performance.now() - startedMs) : 0;
      if (aheadMs >= 1) await delay(aheadMs);
      this.sentBytes += slice.length;
      await new Promise((resolve) => response.write(slice, resolve));
    }
    response.end();
  }
}
