import pg from "pg";

/** The pause between two rounds of a {@link WritePoller}. */
export const pauseMs = 20;
const patienceMs = 1000;

/**
 * A plain client that reads from every server repeatedly, writes to those that are not standbys, and records what succeeded. This
 * shows when reads and writes were possible, independent of the software between clients and servers.
 */
export class WritePoller {
  /** The times of acknowledged writes. */
  readonly acknowledgedMs: number[] = [];
  /** For each server, the times of successful reads. */
  readonly readMs: readonly number[][];
  readonly #loops: readonly Promise<void>[];
  #stopped = false;

  /** The servers need a table `polled (at bigint)`. */
  constructor(urls: readonly string[]) {
    this.readMs = urls.map(() => []);
    this.#loops = urls.map((url, i) => this.#poll(url, this.readMs[i] as number[]));
  }

  /** Creates the table for the writes. */
  static readonly table = "CREATE TABLE polled (at bigint)";

  async stop(): Promise<void> {
    this.#stopped = true;
    await Promise.all(this.#loops);
  }

  async #poll(url: string, readMs: number[]): Promise<void> {
    while (!this.#stopped) {
      const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: patienceMs, query_timeout: patienceMs });
      client.on("error", () => {});
      try {
        await client.connect();
        while (!this.#stopped) {
          const { rows } = await client.query<{ standby: boolean }>("SELECT pg_is_in_recovery() AS standby");
          readMs.push(performance.now());
          if (rows[0]?.standby === false) {
            await client.query("INSERT INTO polled VALUES ($1)", [Date.now()]);
            this.acknowledgedMs.push(performance.now());
          }
          await pause();
        }
      } catch {
        // This server is down, or refuses writes.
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
