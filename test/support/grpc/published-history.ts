import { createHistoryRepo, type HistoryRepo } from "../git/history-repo.ts";
import type { GitalyCaller, Message, RepositoryMessage } from "./gitaly-scene.ts";

/** The repository of `createHistoryRepo` on a node, made once for all tests of a file. */
export class PublishedHistory {
  readonly #node: GitalyCaller;
  readonly #objectFormat: "sha1" | "sha256";
  #made: Promise<HistoryRepo & { readonly repository: RepositoryMessage }> | undefined;

  constructor(node: GitalyCaller, objectFormat: "sha1" | "sha256" = "sha1") {
    this.#node = node;
    this.#objectFormat = objectFormat;
  }

  get(): Promise<HistoryRepo & { readonly repository: RepositoryMessage }> {
    this.#made ??= (async () => {
      const history = await createHistoryRepo(this.#objectFormat);
      return { ...history, repository: await this.#node.publish(history.work) };
    })();
    return this.#made;
  }

  async remove(): Promise<void> {
    await (await this.#made)?.[Symbol.asyncDispose]();
  }
}

/** The ids of all commits in responses, in their order. */
export function commitIds(responses: readonly Message[]): string[] {
  return responses.flatMap(({ commits }) => commits.map(({ id }: Message) => id));
}
