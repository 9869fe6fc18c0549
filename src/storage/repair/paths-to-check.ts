import type { ArtifactDeps } from "../artifacts/artifacts.ts";
import { inBatches } from "../collect/in-batches.ts";
import { isUnreadable } from "../records/damage-error.ts";
import { RepositoryScan } from "../scan/repository-scan.ts";

/**
 * In pages, the paths of the repositories that are live or whose newest record cannot be read. Where only that record had the path, gives
 * the digest from its key.
 */
export async function* pathsToCheck(deps: ArtifactDeps, signal: AbortSignal): AsyncGenerator<readonly string[]> {
  const scan = new RepositoryScan(deps);
  for await (const page of scan.pages(signal)) {
    const paths: string[] = [];
    await inBatches(page, async (repository) => {
      try {
        const newest = await scan.newest(repository, signal);
        if (newest?.state === "live") paths.push(newest.path);
      } catch (error) {
        if (!isUnreadable(error)) throw error;
        paths.push(repository.path ?? repository.encodedPath);
      }
    });
    yield paths;
  }
}
