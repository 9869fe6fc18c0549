import { open, readdir, rename, rm, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type Clock, CodedError, errnoOf, makeDir, type Random, randomHex } from "../base/index.ts";
import { checkKey, type Sink, type SinkEntry, type SinkFile } from "./sink.ts";

/** Holds the files that are being written, so that Gitaly never mistakes one for the latest manifest or backup id. */
const tempDirName = ".tmp";
/** A temporary file that was not written for this long belongs to a killed node. Nodes may share the directory. */
const abandonedAfterMs = 24 * 3_600_000;

/** Backups as plain files below a directory, which is created when needed. */
export class DirectorySink implements Sink {
  readonly #root: string;
  readonly #random: Random;
  readonly #clock: Clock;

  constructor(root: string, { random, clock }: { readonly random: Random; readonly clock: Clock }) {
    this.#root = root;
    this.#random = random;
    this.#clock = clock;
  }

  async open(key: string, signal: AbortSignal): Promise<SinkFile | undefined> {
    const handle = await open(this.#pathOf(key)).catch(ignoreMissing);
    if (!handle) return undefined;
    const body = async function* (): AsyncGenerator<Uint8Array> {
      try {
        yield* handle.createReadStream({ autoClose: false, signal }) as AsyncIterable<Buffer>;
      } catch (error) {
        signal.throwIfAborted();
        throw translateError(error);
      }
    };
    return { body: body(), [Symbol.asyncDispose]: () => handle.close() };
  }

  async write(key: string, content: Uint8Array | AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void> {
    const path = this.#pathOf(key);
    const temporary = join(this.#root, tempDirName, randomHex(this.#random, 16));
    try {
      for (const file of [temporary, path]) await makeDir(dirname(file), 0o700);
      await this.#removeAbandoned();
      await writeFile(temporary, content, { mode: 0o600, signal });
      await sync(temporary);
      await rename(temporary, path);
      // Any of the directories may be new.
      const names = key.split("/");
      for (const depth of names.keys()) await sync(join(this.#root, ...names.slice(0, depth)));
    } catch (error) {
      await rm(temporary, { force: true }).catch(() => {});
      signal.throwIfAborted();
      throw translateError(error);
    }
  }

  async list(dir: string, signal: AbortSignal): Promise<readonly SinkEntry[]> {
    const path = this.#pathOf(dir);
    const entries: SinkEntry[] = [];
    for (const name of (await readdir(path).catch(ignoreMissing)) ?? []) {
      signal.throwIfAborted();
      const stats = await stat(join(path, name)).catch(ignoreMissing);
      if (stats?.isFile()) entries.push({ name, modifiedMs: stats.mtimeMs });
    }
    return entries;
  }

  async [Symbol.asyncDispose](): Promise<void> {}

  async #removeAbandoned(): Promise<void> {
    const dir = join(this.#root, tempDirName);
    for (const name of await readdir(dir)) {
      const stats = await stat(join(dir, name)).catch(ignoreMissing);
      if (stats?.isFile() && this.#clock.now() - stats.mtimeMs > abandonedAfterMs) await rm(join(dir, name), { force: true });
    }
  }

  #pathOf(key: string): string {
    return join(this.#root, checkKey(key));
  }
}

async function sync(path: string): Promise<void> {
  const handle = await open(path);
  await handle.sync().finally(() => handle.close());
}

function ignoreMissing(error: unknown): undefined {
  if (errnoOf(error) === "ENOENT") return undefined;
  throw translateError(error);
}

function translateError(error: unknown): unknown {
  if (CodedError.is(error)) return error;
  return new CodedError("store_unavailable", "the backup directory cannot be read or written", { errno: errnoOf(error) }, { cause: error });
}
