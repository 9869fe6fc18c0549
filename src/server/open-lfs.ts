import { join } from "node:path";
import { type Clock, CodedError, type RepositoryName } from "../base/index.ts";
import type { Config } from "../config/index.ts";
import type { ServicesDeps } from "../grpc/services/index.ts";
import { GitlabLfs } from "../hooks/index.ts";
import { LfsService, type OpenLfsObject, type OpenLfsStore } from "../lfs/index.ts";
import type { LfsObject } from "../operations/read/index.ts";
import { startDownload } from "../policy/auth/index.ts";
import { disposeAsync } from "./close-stack.ts";
import type { NodeParts } from "./node-parts.ts";
import { gitlabOptions } from "./open-hooks.ts";

/** Opens the LFS service, once the location of the repositories is known. */
export function openLfsService(
  { lfs }: Config,
  openLfsStore: OpenLfsStore,
  { clock, random, logger, tasks, dataDir, closing }: NodeParts,
): LfsService {
  const options = { inboxDir: join(dataDir, "lfs"), maxFileBytes: lfs.maxFileBytes };
  return closing.use("large files", new LfsService(options, { openLfsStore, clock, random, logger, tasks }), disposeAsync);
}

/** Finds LFS objects for archives: in the repository's own LFS store, then at GitLab. Errors: `bad_config`. */
export async function lfsObjectFinder(
  config: Pick<Config, "gitlab">,
  service: () => LfsService,
  clock: Clock,
): Promise<ServicesDeps["openLfsObject"]> {
  const gitlab = config.gitlab && new GitlabLfs(await gitlabOptions(config.gitlab), { get: startDownload, clock });
  return async ({ glRepository, ...name }, sha256, signal) => {
    const own = await openOwn(service, name, sha256, signal);
    return own || glRepository === "" ? own : await gitlab?.open(glRepository, sha256, signal);
  };
}

async function openOwn(
  service: () => LfsService,
  name: RepositoryName,
  sha256: string,
  signal: AbortSignal,
): Promise<LfsObject | undefined> {
  try {
    const file = await service().open(name, sha256, signal);
    return { sizeBytes: file.sizeBytes, content: contentOf(file) };
  } catch (error) {
    if (CodedError.is(error, "not_found")) return undefined;
    throw error;
  }
}

async function* contentOf({ sizeBytes, read }: OpenLfsObject): AsyncGenerator<Uint8Array> {
  if (sizeBytes === 0) return;
  await using stream = await read({ from: 0 });
  yield* stream.body;
}
