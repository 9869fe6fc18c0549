import { createHash } from "node:crypto";
import { appendFile, mkdir, readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { errnoOf } from "../../../base/index.ts";

/** Identifies one import: its source and destination. */
export interface ImportPair {
  readonly relativePath: string;
  readonly source: { readonly name: string };
}

/**
 * A local log of the state in which imports left one cluster's repositories: one line per repository and fact, and the last one wins. It is
 * append-only, so that a killed or concurrent process cannot damage it. Without it, a later import is more conservative but never wrong.
 */
export class ImportRecord {
  readonly #file: string;
  readonly #digests: Map<string, string>;
  readonly #onFailure: (error: unknown) => void;
  #hasFailed = false;

  private constructor(file: string, digests: Map<string, string>, onFailure: (error: unknown) => void) {
    this.#file = file;
    this.#digests = digests;
    this.#onFailure = onFailure;
  }

  /** Reads the file of `cluster` in `directory`. `onFailure` is called once if the file cannot be read or written. */
  static async open(directory: string, cluster: string, onFailure: (error: unknown) => void): Promise<ImportRecord> {
    const file = join(directory, `${hashOf(cluster)}.txt`);
    const digests = new Map<string, string>();
    const record = new ImportRecord(file, digests, onFailure);
    const text = await readFile(file, "latin1").catch((error: unknown) => {
      if (errnoOf(error) !== "ENOENT") record.#fail(error);
      return "";
    });
    for (const [, key = "", digest = ""] of text.matchAll(/^([0-9a-f]{32}) ([0-9a-f]{32}|-)$/gm)) digests.set(key, digest);
    return record;
  }

  /** Whether the repository's refs are exactly as an import from the same source left them. */
  isOurs(pair: ImportPair, digest: string): boolean {
    return this.#digests.get(keyOf(pair)) === digest;
  }

  /** Saves the digest of the refs if they are all from the source; undefined if others have written some. */
  async save(pair: ImportPair, digest: string | undefined): Promise<void> {
    await this.#save(keyOf(pair), digest);
  }

  /** Whether an import has left the repository with these refs, and with every LFS object that they need from the source. */
  hasLfsObjects(pair: ImportPair, digest: string): boolean {
    return this.#digests.get(lfsKeyOf(pair)) === digest;
  }

  /** Saves the digest of the refs if the repository equals its source and has all LFS objects; else undefined. */
  async saveLfsObjects(pair: ImportPair, digest: string | undefined): Promise<void> {
    await this.#save(lfsKeyOf(pair), digest);
  }

  async #save(key: string, digest: string | undefined): Promise<void> {
    if ((this.#digests.get(key) ?? "-") === (digest ?? "-")) return;
    this.#digests.set(key, digest ?? "-");
    if (this.#hasFailed) return;
    try {
      await mkdir(dirname(this.#file), { recursive: true });
      // The leading newline terminates a line that a killed process left half written.
      await appendFile(this.#file, `\n${key} ${digest ?? "-"}\n`);
    } catch (error) {
      this.#fail(error);
    }
  }

  #fail(error: unknown): void {
    this.#hasFailed = true;
    this.#onFailure(error);
  }
}

function keyOf({ relativePath, source }: ImportPair): string {
  return hashOf(`${relativePath}\0${source.name}`);
}

function lfsKeyOf(pair: ImportPair): string {
  return hashOf(`${keyOf(pair)}\0lfs`);
}

function hashOf(text: string): string {
  return createHash("sha256").update(text).digest("hex").slice(0, 32);
}
