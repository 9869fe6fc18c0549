import type { ObjectStore } from "../../objectstore/index.ts";
import { listPages } from "../../objectstore/index.ts";
import type { Logger } from "../../observability/index.ts";
import { isUnreadable } from "../records/damage-error.ts";
import type { Generation } from "../records/generation.ts";
import type { GenerationReader } from "../records/generation-reader.ts";
import { repositoriesPrefix } from "../records/keys.ts";

const concurrency = 16;

/** Paths of all repositories whose newest generation is live. A record that cannot be read is logged and left out. */
export async function* listPaths(
  deps: { store: ObjectStore; reader: GenerationReader; logger: Logger },
  signal: AbortSignal,
): AsyncGenerator<string> {
  for await (const page of listPages(deps.store, { prefix: repositoriesPrefix, delimiter: "/" }, signal)) {
    for (let at = 0; at < page.prefixes.length; at += concurrency) {
      const names = page.prefixes.slice(at, at + concurrency).map((prefix) => prefix.slice(repositoriesPrefix.length, -1));
      const found = await Promise.all(names.map((name) => readNewest(deps, name, signal)));
      for (const generation of found) if (generation?.state === "live") yield generation.path;
    }
  }
}

async function readNewest(
  { reader, logger }: { reader: GenerationReader; logger: Logger },
  encodedPath: string,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  try {
    return await reader.newestOfEncoded(encodedPath, signal);
  } catch (error) {
    if (!isUnreadable(error)) throw error;
    logger.error("a repository is left out of a listing: its newest record cannot be read", { key: encodedPath, error });
    return undefined;
  }
}
