import { tempDir } from "../support/base/temp-dir.ts";
import { startServicesNode } from "../support/grpc/services-node.ts";
import type { RepositoriesUnderTest } from "../support/repository/repository-scenes.ts";
import { startStandaloneNode } from "../support/repository/standalone-node.ts";
import { repositoriesCompliance } from "./repositories.ts";
import { symbolicRefsCompliance } from "./symbolic-refs.ts";

async function startOnPlainDisk(): Promise<RepositoriesUnderTest> {
  const dir = await tempDir();
  const node = await startStandaloneNode(dir.path);
  return {
    repositories: node.repositories,
    url: node.url,
    lists: true,
    [Symbol.asyncDispose]: async () => {
      await node[Symbol.asyncDispose]();
      await dir[Symbol.asyncDispose]();
    },
  };
}

async function startInObjectStore(): Promise<RepositoriesUnderTest> {
  const dir = await tempDir();
  const node = await startServicesNode(dir.path);
  return {
    repositories: node.deps.repositories(),
    url: node.url,
    lists: false,
    [Symbol.asyncDispose]: async () => {
      await node[Symbol.asyncDispose]();
      await dir[Symbol.asyncDispose]();
    },
  };
}

repositoriesCompliance("repositories on a plain disk", startOnPlainDisk);
repositoriesCompliance("repositories in an object store", startInObjectStore);
symbolicRefsCompliance("symbolic refs on a plain disk", startOnPlainDisk);
symbolicRefsCompliance("symbolic refs in an object store", startInObjectStore);
