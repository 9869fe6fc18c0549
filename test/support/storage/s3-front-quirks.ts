import type { ListedObject, ListPage, ListRequest } from "../../../src/objectstore/index.ts";
import { MemoryObjectStore } from "./memory-object-store.ts";
import { type S3Front, startS3Front } from "./s3-front.ts";

const folderOf = (key: string) => key.slice(0, key.lastIndexOf("/", key.length - 2) + 1);
const compare = (a: string, b: string) => Number(a > b) - Number(a < b);

/** Keeps only the promised order: folders are listed backwards, and longer keys before shorter ones. */
function quirkyOrder(a: string, b: string): number {
  return compare(folderOf(b), folderOf(a)) || b.length - a.length || compare(a, b);
}

/** A store whose lists have another order, and show folders whose last object was deleted. */
export class QuirkyOrderStore extends MemoryObjectStore {
  readonly #deleted = new Set<string>();

  override async delete(key: string, signal: AbortSignal): Promise<void> {
    if (this.objects.has(key)) this.#deleted.add(key);
    await super.delete(key, signal);
  }

  override async list({ prefix, delimiter, continuation, maxKeys = 1000 }: ListRequest, signal: AbortSignal): Promise<ListPage> {
    signal.throwIfAborted();
    this.requests.push({ op: "list", key: prefix });
    const entries = new Map<string, ListedObject | undefined>();
    for (const key of [...this.objects.keys(), ...this.#deleted].filter((one) => one.startsWith(prefix))) {
      const slash = delimiter === undefined ? -1 : key.indexOf(delimiter, prefix.length);
      const stored = this.objects.get(key);
      if (slash !== -1) entries.set(key.slice(0, slash + 1), undefined);
      else if (stored) entries.set(key, { key, sizeBytes: stored.bytes.length, lastModifiedMs: stored.lastModifiedMs });
    }
    const after = Buffer.from(continuation ?? "", "hex").toString();
    const rest = [...entries.keys()].filter((name) => after === "" || quirkyOrder(name, after) > 0).sort(quirkyOrder);
    const names = rest.slice(0, maxKeys);
    return {
      objects: names.flatMap((name) => entries.get(name) ?? []),
      prefixes: names.filter((name) => name.endsWith("/")),
      next: rest.length > maxKeys ? Buffer.from(names.at(-1) ?? "").toString("hex") : undefined,
    };
  }
}

/** Also sends an empty page before each page with entries, and fills those only by a third. */
class QuirkyPagesStore extends QuirkyOrderStore {
  override async list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    const { continuation = "", maxKeys = 1000 } = request;
    if (!continuation.startsWith("=")) return { objects: [], prefixes: [], next: `=${continuation}` };
    return await super.list({ ...request, continuation: continuation.slice(1), maxKeys: Math.ceil(Math.min(maxKeys, 100) / 3) }, signal);
  }
}

/** An S3 server with the list quirks above, which also allows one write per second to a key, as Cloudflare R2 does. */
export async function startQuirkyS3Front(): Promise<S3Front> {
  const writtenMs = new Map<string, number>();
  return await startS3Front({
    store: new QuirkyPagesStore({ now: Date.now }),
    fault: (method, key) => {
      if (method !== "PUT") return undefined;
      if (Date.now() - (writtenMs.get(key) ?? 0) < 1000) return "error429";
      writtenMs.set(key, Date.now());
      return undefined;
    },
  });
}
