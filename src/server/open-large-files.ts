import { join } from "node:path";
import { startDownload } from "../access/index.ts";
import { type Clock, CodedError, type Late, type RepositoryName } from "../base/index.ts";
import type { Config } from "../config/index.ts";
import type { LargeFile } from "../content/index.ts";
import { GitlabLargeFiles } from "../hooks/index.ts";
import { LargeFileService, type OpenLargeFile, type OpenShelf } from "../lfs/index.ts";
import type { ServicesDeps } from "../services/index.ts";
import { disposeAsync } from "./close-stack.ts";
import type { NodeParts } from "./node-parts.ts";
import { gitlabOptions } from "./open-hooks.ts";

/** Opens what serves git-lfs, once it is known where the repositories are. */
export function openLargeFiles(
  { lfs }: Config,
  openShelf: OpenShelf,
  { clock, random, logger, dataDir, closing }: NodeParts,
): LargeFileService {
  const options = { inboxDir: join(dataDir, "lfs"), maxFileBytes: lfs.maxFileBytes };
  return closing.use("large files", new LargeFileService(options, { openShelf, clock, random, logger }), disposeAsync);
}

/** Finds the large files for archives: among the repository's own, then at GitLab. Errors: `bad_config`. */
export async function largeFileFinder(
  config: Pick<Config, "gitlab">,
  service: Late<LargeFileService>,
  clock: Clock,
): Promise<ServicesDeps["openLargeFile"]> {
  const gitlab = config.gitlab && new GitlabLargeFiles(await gitlabOptions(config.gitlab), { get: startDownload, clock });
  return async ({ glRepository, ...name }, sha256, signal) => {
    const own = await openOwn(service, name, sha256, signal);
    return own || glRepository === "" ? own : await gitlab?.open(glRepository, sha256, signal);
  };
}

async function openOwn(
  service: Late<LargeFileService>,
  name: RepositoryName,
  sha256: string,
  signal: AbortSignal,
): Promise<LargeFile | undefined> {
  try {
    const file = await service.value.open(name, sha256, signal);
    return { sizeBytes: file.sizeBytes, content: contentOf(file) };
  } catch (error) {
    if (CodedError.is(error, "not_found")) return undefined;
    throw error;
  }
}

async function* contentOf({ sizeBytes, read }: OpenLargeFile): AsyncGenerator<Uint8Array> {
  if (sizeBytes === 0) return;
  await using stream = await read({ from: 0 });
  yield* stream.body;
}
