import type { ByteString, KnownRepository } from "../../../base/index.ts";
import { encodeBytes, repositoryPath, type WebRequest } from "../../site/index.ts";

/** A repository as the target of links. */
export interface LinkedRepository extends KnownRepository {
  /** See `WebRequest.basePath`. */
  readonly basePath: string;
  /** Whether its URLs include the storage name. That of the node's first storage may be omitted. */
  readonly namesStorage: boolean;
}

/** Adds to a repository's name what its links need. */
export function linkedRepository(
  name: KnownRepository,
  { basePath }: Pick<WebRequest, "basePath">,
  { storageNames }: { readonly storageNames: readonly string[] },
): LinkedRepository {
  return { ...name, basePath, namesStorage: name.storageName !== storageNames[0] };
}

/**
 * The URL of a repository's page, for example `/demo/app.git/-/tree/main/src`. `parts` are names of refs or files: bytes, which need not be
 * valid UTF-8.
 */
export function pageUrl(repository: KnownRepository & Partial<LinkedRepository>, name = "", ...parts: readonly ByteString[]): string {
  const rest = parts.filter((part) => part !== "").map(encodeBytes);
  return `${repository.basePath ?? ""}${repositoryPath(repository, repository.namesStorage)}/-/${[name, ...rest].join("/")}`;
}
