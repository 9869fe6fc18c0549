import { LRUCache } from "lru-cache";
import { type ByteString, CodedError, displayText } from "../../base/index.ts";
import type { ConfigEntry, Git } from "../../git/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import { withoutFence } from "./protection-fence.ts";

/** The parts of a repository's configuration that the node itself needs. */
export interface RepositoryConfig {
  readonly objectFormat: ObjectFormat;
  readonly refStorage: "files" | "reftable";
  readonly entries: readonly ConfigEntry[];
}

/** Most repositories of a storage have one of a few texts. */
const maxCachedConfigs = 1000;

/** Reads the `config` files of repositories. Git parses each different text once. */
export class ConfigReader {
  readonly #git: Git;
  readonly #cache = new LRUCache<string, RepositoryConfig>({ max: maxCachedConfigs });

  constructor(git: Git) {
    this.#git = git;
  }

  /** Parses `text`, which comes from the file `path`. Errors: `failed_precondition` for a repository that git or this node cannot read. */
  async parse(path: ByteString, text: ByteString, signal: AbortSignal): Promise<RepositoryConfig> {
    const cached = this.#cache.get(text);
    if (cached) return cached;
    const config = toRepositoryConfig(path, await this.#parseEntries(path, text, signal));
    this.#cache.set(text, config);
    return config;
  }

  async #parseEntries(path: ByteString, text: string, signal: AbortSignal): Promise<readonly ConfigEntry[]> {
    if (text === "") return [];
    try {
      return await this.#git.parseConfig(Buffer.from(withoutFence(text), "latin1"), signal);
    } catch (cause) {
      if (!CodedError.is(cause, "git_failed") || cause.fields["exitCode"] === undefined) throw cause;
      throw new CodedError("failed_precondition", "git cannot read the repository's configuration", { file: displayText(path) }, { cause });
    }
  }
}

function toRepositoryConfig(path: ByteString, entries: readonly ConfigEntry[]): RepositoryConfig {
  const last = (name: string) => entries.findLast((entry) => entry.name === name)?.value;
  const objectFormat = last("extensions.objectformat") ?? "sha1";
  const refStorage = last("extensions.refstorage") ?? "files";
  if ((objectFormat !== "sha1" && objectFormat !== "sha256") || (refStorage !== "files" && refStorage !== "reftable")) {
    const fields = { file: displayText(path), objectFormat, refStorage };
    throw new CodedError("failed_precondition", "the repository has a format that this version does not know", fields);
  }
  return { objectFormat, refStorage, entries };
}

/** The values of `transfer.hideRefs` and of the service's own `hideRefs` in a repository's configuration. */
export function hideRefsValues(entries: readonly ConfigEntry[], service: "uploadpack" | "receive"): readonly ByteString[] {
  const names = ["transfer.hiderefs", `${service}.hiderefs`];
  return entries.flatMap(({ name, value }) => (names.includes(name) && value ? [value] : []));
}
