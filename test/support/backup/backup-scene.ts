import { refsOn } from "../git/git-remote.ts";
import { commitRequests, create } from "../grpc/file-changes.ts";
import type { GitalyCaller, RepositoryMessage } from "../grpc/gitaly-scene.ts";

const service = "gitaly.RepositoryService";

/** The requests that back up one repository and restore it under other names. */
export function backupsOf(node: GitalyCaller, repository: RepositoryMessage) {
  const vanityRepository = { storageName: "old", relativePath: `@hashed/${node.urlOf(repository).replace(/\W/g, "-")}.git` };
  const restoreRequest = (suffix: string, fields: object) => ({
    repository: { ...repository, relativePath: `${repository.relativePath}${suffix}` },
    vanityRepository,
    ...fields,
  });
  return {
    vanityRepository,
    restoreRequest,
    /** Where the files are in a sink, below its prefix. */
    filesDir: `old/${vanityRepository.relativePath}`,
    manifestsDir: `manifests/old/${vanityRepository.relativePath}`,
    commit: async (path: string): Promise<string> =>
      (await node.call("gitaly.OperationService/UserCommitFiles", commitRequests(repository, [create(path, path)]))).branchUpdate.commitId,
    writeRef: (ref: string, revision: string) =>
      node.call(`${service}/WriteRef`, { repository, ref: Buffer.from(ref), revision: Buffer.from(revision) }),
    backUp: (backupId: string, fields: object = {}) =>
      node.call(`${service}/BackupRepository`, { repository, vanityRepository, backupId, ...fields }),
    /** Restores into the repository's path with a suffix. */
    restore: async (suffix: string, fields: object = {}): Promise<RepositoryMessage> => {
      const request = restoreRequest(suffix, fields);
      await node.call(`${service}/RestoreRepository`, request);
      return request.repository;
    },
  };
}

/** What a restore must reproduce. */
export async function stateOf(node: GitalyCaller, repository: RepositoryMessage) {
  return {
    refs: await refsOn(node, repository),
    head: String((await node.call("gitaly.RefService/FindDefaultBranchName", { repository, headOnly: true })).name),
    format: (await node.call(`${service}/ObjectFormat`, { repository })).format,
    complaints: String((await node.call(`${service}/Fsck`, { repository })).error),
  };
}
