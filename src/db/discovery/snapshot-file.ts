import { mkdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { type Clock, CodedError, type Random, randomHex } from "../../base/index.ts";
import { type DiscoveredServer, tidyServers } from "./source.ts";

/** A saved list of servers. */
export interface ServerSnapshot {
  readonly servers: readonly DiscoveredServer[];
  readonly ageMs: number;
}

/** Keeps the newest list beyond the end of the process. */
export interface SnapshotStore {
  /** Returns undefined if there is no valid list. Rejects if the list cannot be read. */
  load(): Promise<ServerSnapshot | undefined>;
  save(servers: readonly DiscoveredServer[]): Promise<void>;
}

export interface SnapshotFileOptions {
  readonly file: string;
  /** Identifies the source and the query of the list. A list with another identity is ignored. */
  readonly identity: string;
  /** Older lists are ignored. */
  readonly maxAgeMs: number;
}

const version = 1;
const maxFileBytes = 1024 * 1024;

/** Saves the list to a file, which is replaced atomically. */
export class SnapshotFile implements SnapshotStore {
  readonly #options: SnapshotFileOptions;
  readonly #deps: { readonly clock: Clock; readonly random: Random };

  constructor(options: SnapshotFileOptions, deps: { readonly clock: Clock; readonly random: Random }) {
    this.#options = options;
    this.#deps = deps;
  }

  async load(): Promise<ServerSnapshot | undefined> {
    const { file, identity, maxAgeMs } = this.#options;
    const text = await readFile(file, "utf8").catch((error: NodeJS.ErrnoException) => {
      if (error.code === "ENOENT") return undefined;
      throw error;
    });
    if (text === undefined) return undefined;
    if (text.length > maxFileBytes) throw new CodedError("corrupt", "the saved list of database servers is too large", { file });
    const content = parse(text, file);
    if (content.identity !== identity) return undefined;
    // If the clock was set back, the age would be negative.
    const ageMs = Math.max(0, this.#deps.clock.now() - content.savedAtMs);
    const servers = tidyServers(content.servers);
    return ageMs > maxAgeMs || servers.length === 0 ? undefined : { servers, ageMs };
  }

  async save(servers: readonly DiscoveredServer[]): Promise<void> {
    const { file, identity } = this.#options;
    const text = `${JSON.stringify({ version, identity, savedAtMs: this.#deps.clock.now(), servers })}\n`;
    if (text.length > maxFileBytes) throw new CodedError("limit_exceeded", "the list of database servers is too large to save", { file });
    const temporary = `${file}.${randomHex(this.#deps.random, 6)}.tmp`;
    await mkdir(dirname(file), { recursive: true });
    try {
      await writeFile(temporary, text, { mode: 0o600, flush: true });
      await rename(temporary, file);
    } catch (error) {
      await rm(temporary, { force: true }).catch(() => {});
      throw error;
    }
  }
}

function parse(text: string, file: string): { identity: string; savedAtMs: number; servers: DiscoveredServer[] } {
  try {
    const content = JSON.parse(text) as Record<string, unknown>;
    const { identity, savedAtMs, servers } = content;
    if (content["version"] !== version || typeof identity !== "string" || !Number.isFinite(savedAtMs) || !Array.isArray(servers)) {
      throw new TypeError("not a list of servers");
    }
    return { identity, savedAtMs: savedAtMs as number, servers: servers.flatMap(readServer) };
  } catch (error) {
    throw new CodedError("corrupt", "cannot parse the saved list of database servers", { file }, { cause: error });
  }
}

function readServer(value: unknown): DiscoveredServer[] {
  if (typeof value !== "object" || value === null) return [];
  const { host, port, role, name } = value as Record<string, unknown>;
  if (typeof host !== "string" || typeof port !== "number") return [];
  return [
    {
      host,
      port,
      ...(role === "primary" || role === "replica" ? { role } : {}),
      ...(typeof name === "string" ? { name } : {}),
    },
  ];
}
