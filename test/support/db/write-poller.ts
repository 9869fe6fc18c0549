import pg from "pg";

const pauseMs = 20;
const patienceMs = 1000;

/**
 * A plain client that writes to every server repeatedly and records which writes were acknowledged. This shows for how
 * long no write was possible, independent of the software between clients and servers.
 */
export class WritePoller {
  /** The times of acknowledged writes. */
  readonly acknowledgedMs: number[] = [];
  readonly #loops: readonly Promise<void>[];
  #stopped = false;

  /** The servers need a table `polled (at bigint)`. */
  constructor(urls: readonly string[]) {
    this.#loops = urls.map((url) => this.#poll(url));
  }

  /** Creates the table for the writes. */
  static readonly table = "CREATE TABLE polled (at bigint)";

  async stop(): Promise<void> {
    this.#stopped = true;
    await Promise.all(this.#loops);
  }

  async #poll(url: string): Promise<void> {
    while (!this.#stopped) {
      const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: patienceMs, query_timeout: patienceMs });
      client.on("error", () => {});
      try {
        await client.connect();
        while (!this.#stopped) {
          await client.query("INSERT INTO polled VALUES ($1)", [Date.now()]);
          this.acknowledgedMs.push(performance.now());
          await pause();
        }
      } catch {
        // This server refuses writes now.
      }
      // The server may hang, so nothing waits for the connection to close in order.
      void client.end().catch(() => {});
      await pause();
    }
  }
}

function pause(): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, pauseMs));
}
