import type { Generation } from "../records/generation.ts";
import type { RepositoryStorage } from "../repository-storage.ts";

/** The newest generation for a client's read: under this node's read lease if it can, else from the store. */
export async function newestForClient(
  storage: Pick<RepositoryStorage, "leased" | "newest">,
  path: string,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  return storage.leased(path)?.generation ?? (await storage.newest(path, signal));
}
