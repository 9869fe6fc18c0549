import type { Clock } from "../../base/index.ts";
import { keepAlivePkt, sideBand } from "../protocol/side-band.ts";

/** Side-band messages waiting to be sent. The writer limits their number. */
export class MessageQueue {
  #chunks: Uint8Array[] = [];
  #wake: (() => void) | undefined;

  put(chunk: Uint8Array): void {
    this.#chunks.push(chunk);
    this.#wake?.();
  }

  take(): Uint8Array[] {
    return this.#chunks.splice(0);
  }

  /** Calls `fn` at the next `put`. */
  onPut(fn: (() => void) | undefined): void {
    this.#wake = fn;
  }
}

/** Passes on the progress lines in the stderr of index-pack. Error messages are sent after it has ended, if the pack is refused. */
export function progressFilter(messages: MessageQueue): (chunk: Uint8Array) => void {
  let partial = "";
  return (chunk) => {
    const pieces = (partial + Buffer.from(chunk).toString("latin1")).split(/(?<=[\r\n])/);
    partial = /[\r\n]$/.test(pieces.at(-1) ?? "") ? "" : (pieces.pop() ?? "").slice(0, 4096);
    for (const piece of pieces) {
      if (piece.startsWith("Resolving deltas: ")) messages.put(Buffer.from(piece, "latin1"));
    }
  };
}

export interface PumpOptions {
  readonly keepAliveMs: number;
  readonly clock: Clock;
}

/** Sends `messages` on band 2 until `work` ends, and a keep-alive packet if there are none. Does not throw if `work` fails. */
export async function* pumpProgress(
  work: Promise<unknown>,
  messages: MessageQueue,
  options: PumpOptions,
): AsyncGenerator<Uint8Array, void, undefined> {
  let ended = false;
  let wake = () => {};
  const onEnd = () => {
    ended = true;
    wake();
  };
  work.then(onEnd, onEnd);
  // `work` may have ended already. Its callback must run first.
  await Promise.resolve();
  for (;;) {
    for (const chunk of messages.take()) yield* sideBand(2, chunk);
    if (ended) return;
    const isIdle = await new Promise<boolean>((resolve) => {
      const timer = options.clock.timer(options.keepAliveMs, () => resolve(true));
      wake = () => {
        timer[Symbol.dispose]();
        resolve(false);
      };
      messages.onPut(wake);
    });
    messages.onPut(undefined);
    if (isIdle) yield keepAlivePkt;
  }
}
