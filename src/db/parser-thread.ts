import { createRequire } from "node:module";
import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from "node:worker_threads";
import type { ParseResult } from "libpg-query";

/** How long the caller blocks for the thread's start, or for one text. */
const timeoutMs = 10_000;

/** The thread's program. It responds once when it has loaded, then once for each text: with JSON, or with null for a failure. */
const program = `
  const { port, responded, parserPath } = require("node:worker_threads").workerData;
  const respond = (json) => {
    port.postMessage(json);
    Atomics.store(responded, 0, 1);
    Atomics.notify(responded, 0);
  };
  (async () => {
    const { loadModule, parseSync } = require(parserPath);
    await loadModule();
    port.on("message", (text) => {
      try {
        respond(JSON.stringify(parseSync(text)));
      } catch {
        respond(null);
      }
    });
    respond("{}");
  })().catch(() => respond(null));
`;

/** The SQL parser in a worker thread, called synchronously. A thread can finish an asynchronous load while its caller blocks. */
export class ParserThread implements Disposable {
  readonly #responded = new Int32Array(new SharedArrayBuffer(4));
  #port: MessagePort | undefined;

  /** Blocks until the parser has loaded. Never throws; see {@link works}. */
  constructor() {
    try {
      const { port1, port2 } = new MessageChannel();
      const workerData = { port: port2, responded: this.#responded, parserPath: createRequire(import.meta.url).resolve("libpg-query") };
      const worker = new Worker(program, { eval: true, execArgv: [], env: {}, workerData, transferList: [port2] });
      worker.on("error", () => {}).unref();
      this.#port = port1;
      this.#response();
    } catch {
      this[Symbol.dispose]();
    }
  }

  /** False if the thread has not started, has stopped responding, or is disposed. */
  get works(): boolean {
    return this.#port !== undefined;
  }

  /** Throws if PostgreSQL's grammar rejects the text, or if the thread does not work. */
  parse(text: string): ParseResult {
    this.#port?.postMessage(text);
    return JSON.parse(this.#response()) as ParseResult;
  }

  #response(): string {
    // The notification for the previous response may arrive only now, so the flag decides.
    while (this.#port && Atomics.load(this.#responded, 0) === 0) {
      // After a timeout, the late response would be taken for that to the next text.
      if (Atomics.wait(this.#responded, 0, 0, timeoutMs) === "timed-out") this[Symbol.dispose]();
    }
    Atomics.store(this.#responded, 0, 0);
    const json: unknown = this.#port && receiveMessageOnPort(this.#port)?.message;
    if (typeof json !== "string") throw new Error("the parser's thread returned no syntax tree");
    return json;
  }

  /** The thread ends when its port closes. */
  [Symbol.dispose](): void {
    this.#port?.close();
    this.#port = undefined;
  }
}
