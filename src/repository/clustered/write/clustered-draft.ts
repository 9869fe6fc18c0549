import type { Caller } from "../../../base/index.ts";
import type { VersionPin } from "../../../cache/index.ts";
import { initialHead, type RefResult } from "../../../refs/index.ts";
import type { PoolIncarnation } from "../../../storage/index.ts";
import { initialRefs } from "../../initial-refs.ts";
import type { DraftOptions } from "../../repositories.ts";
import { originRules, type WriteRequest } from "../../write/write-request.ts";
import type { StoredCustomHooks } from "../attachments/stored-custom-hooks.ts";
import { ClusteredWrite, type ClusteredWriteDeps } from "./clustered-write.ts";

export interface ClusteredDraftDeps extends ClusteredWriteDeps {
  readonly customHooks: Pick<StoredCustomHooks, "attach">;
}

/** A write that creates its repository. The first generation has all content, so the repository appears with one create-only PUT. */
export class ClusteredDraft extends ClusteredWrite {
  readonly #path: string;
  readonly #options: DraftOptions;
  readonly #deps: ClusteredDraftDeps;
  #repoId: string | undefined;

  /** `lease` is that of `RepositoryStorage.draft`. */
  constructor(lease: VersionPin, options: DraftOptions, caller: Caller, deps: ClusteredDraftDeps) {
    super(lease, { caller }, deps);
    this.#path = lease.generation.path;
    this.#options = options;
    this.#deps = deps;
  }

  override get repoId(): string | undefined {
    return this.#repoId;
  }

  /** A repository that does not exist yet has no other writes. */
  override async batch(): Promise<undefined> {}

  override async commit(push: WriteRequest, signal: AbortSignal): Promise<readonly RefResult[]> {
    const { commands, pack, origin, outbox } = push;
    const { storage, cache, linkedPacks, customHooks, onCommitted } = this.#deps;
    const { hooks = [], ...options } = this.#options;
    const { results, refs } = await initialRefs(commands, options.objectFormat);
    if (!refs) return results;
    const head = (originRules[origin].setsHead && !options.headChosen && initialHead(refs)) || options.head;
    const packs = await this.packsToStore(push, head, signal);
    const attach = async (incarnation: PoolIncarnation, limited: AbortSignal) => {
      if (hooks.length > 0) await customHooks.attach(this.#path, incarnation, hooks, limited);
    };
    await outbox?.written;
    const generation = await storage.create(
      this.#path,
      { ...options, head, actor: this.caller.user, content: { refs, packs, attach, outbox: outbox?.committedEntries(results) } },
      signal,
    );
    this.#repoId = generation.repoId;
    if (pack?.linksExist) for (const stored of generation.packs) linkedPacks.add(generation, stored);
    await cache.adopt(generation, packs);
    onCommitted(generation, Promise.resolve());
    return results;
  }
}
