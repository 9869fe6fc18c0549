import { CodedError, Semaphore } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { digestOfObject, type ObjectStore } from "../storage/index.ts";
import type { LastingWork } from "./lasting-work.ts";
import type { Pointer } from "./messages.ts";
import type { DirectShelf, Shelf, ShelvedFile } from "./shelf.ts";

/** How many uploads are read and checked at one time. */
const maxChecks = 4;
const maxUploads = 100;

/**
 * Checks what clients uploaded to the store themselves. The node reads the whole upload, since nothing else proves its content, and then adds
 * it to the repository.
 */
export class ClientUploads {
  readonly #deps: { readonly work: LastingWork; readonly logger: Logger };
  readonly #places = new Semaphore(maxChecks);

  constructor(deps: { readonly work: LastingWork; readonly logger: Logger }) {
    this.#deps = deps;
  }

  /**
   * Looks for uploads of a file and adds the first good one to the repository. Resolves with false if there is none. Errors:
   * `invalid_argument` if all are damaged, those of `LastingWork.join`.
   */
  async settle(shelf: Shelf, { oid, size }: Pointer, signal: AbortSignal): Promise<boolean> {
    const { work } = this.#deps;
    const name = workName(shelf, oid);
    if (await work.join(name, signal)) return true;
    const { direct, store } = shelf;
    if (!direct) return false;
    const { objects } = await store.list({ prefix: direct.uploadsPrefix(oid), maxKeys: maxUploads }, signal);
    if (!objects.some(({ sizeBytes }) => sizeBytes === size)) return false;
    work.start(name, async (lasting) => {
      using _place = await this.#places.acquire(lasting);
      await this.#keepFirstGood(oid, objects, { direct, store }, lasting);
    });
    return await work.join(name, signal);
  }

  async #keepFirstGood(
    oid: string,
    uploads: readonly ShelvedFile[],
    { direct, store }: { readonly direct: DirectShelf; readonly store: ObjectStore },
    signal: AbortSignal,
  ): Promise<void> {
    let kept = false;
    for (const upload of uploads) {
      if (!kept && (await digestOfObject(store, upload.key, signal)) === oid) {
        await direct.keepUpload(oid, upload, signal);
        kept = true;
      }
      // The collection of garbage deletes what stays.
      await store.delete(upload.key, signal).catch(() => {});
    }
    if (kept) return;
    this.#deps.logger.warn("an uploaded LFS object does not match its SHA-256", { oid, uploads: uploads.length });
    throw new CodedError("invalid_argument", "the uploaded content does not match its SHA-256; upload it again", { oid });
  }
}

/** The name of the work that adds a file to a repository. */
export function workName(shelf: Shelf, oid: string): string {
  return `${shelf.id}.${oid}`;
}
