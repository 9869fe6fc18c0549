import { CodedError, Semaphore } from "../base/index.ts";
import { digestOfObject, type ObjectStore } from "../objectstore/index.ts";
import type { Logger } from "../observability/index.ts";
import type { BackgroundJobs } from "./background-jobs.ts";
import type { DirectLfsStore, LfsObjectLocation, LfsStore } from "./lfs-store.ts";
import type { Pointer } from "./messages.ts";

/** Maximum uploads that are verified concurrently. */
const maxChecks = 4;
const maxUploads = 100;

/**
 * Verifies what clients uploaded directly to the store. The node reads the whole upload, since nothing else proves its content, and then
 * adds it to the repository.
 */
export class DirectUploads {
  readonly #deps: { readonly work: BackgroundJobs; readonly logger: Logger };
  readonly #permits = new Semaphore(maxChecks);

  constructor(deps: { readonly work: BackgroundJobs; readonly logger: Logger }) {
    this.#deps = deps;
  }

  /**
   * Finds the uploads of an LFS object and adds the first valid one to the repository. Resolves with false if there is none. Errors:
   * `invalid_argument` if all are damaged, those of `BackgroundJobs.join`.
   */
  async finalize(lfsStore: LfsStore, { oid, size }: Pointer, signal: AbortSignal): Promise<boolean> {
    const { work } = this.#deps;
    const name = jobName(lfsStore, oid);
    if (await work.join(name, signal)) return true;
    const { direct, store } = lfsStore;
    if (!direct) return false;
    const { objects } = await store.list({ prefix: direct.uploadsPrefix(oid), maxKeys: maxUploads }, signal);
    if (!objects.some(({ sizeBytes }) => sizeBytes === size)) return false;
    work.start(name, async (jobSignal) => {
      using _permit = await this.#permits.acquire(jobSignal);
      await this.#acceptFirstValid(oid, objects, { direct, store }, jobSignal);
    });
    return await work.join(name, signal);
  }

  async #acceptFirstValid(
    oid: string,
    uploads: readonly LfsObjectLocation[],
    { direct, store }: { readonly direct: DirectLfsStore; readonly store: ObjectStore },
    signal: AbortSignal,
  ): Promise<void> {
    let accepted = false;
    for (const upload of uploads) {
      if (!accepted && (await digestOfObject(store, upload.key, signal)) === oid) {
        await direct.acceptUpload(oid, upload, signal);
        accepted = true;
      }
      // Garbage collection deletes any leftovers.
      await store.delete(upload.key, signal).catch(() => {});
    }
    if (accepted) return;
    this.#deps.logger.warn("an uploaded LFS object does not match its SHA-256", { oid, uploads: uploads.length });
    throw new CodedError("invalid_argument", "the uploaded content does not match its SHA-256; upload it again", { oid });
  }
}

/** The name of the job that adds an LFS object to a repository. */
export function jobName(lfsStore: LfsStore, oid: string): string {
  return `${lfsStore.id}.${oid}`;
}
