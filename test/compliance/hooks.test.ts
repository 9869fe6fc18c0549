import { join } from "node:path";
import type { ClusteredRepositories } from "../../src/repository/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { startServicesNode } from "../support/grpc/services-node.ts";
import { pusher, type StartHooked } from "../support/hooks/hook-scenes.ts";
import { startStandaloneNode } from "../support/repository/standalone-node.ts";
import { hooksCompliance } from "./hooks.ts";

const startOnPlainDisk: StartHooked = async (options = {}, after) => {
  const dir = after ? { path: after.dir, [Symbol.asyncDispose]: async () => {} } : await tempDir();
  const commonDir = join(dir.path, "hooks");
  const node = await startStandaloneNode(dir.path, { caller: pusher, hooks: { customHooksDir: commonDir, ...options } });
  return {
    ...{ repositories: node.repositories, url: node.url, lists: true, dir: dir.path, commonDir },
    ownDir: (path) => join(node.root, path, "custom_hooks"),
    stop: async () => await node[Symbol.asyncDispose](),
    [Symbol.asyncDispose]: async () => {
      await node[Symbol.asyncDispose]();
      await dir[Symbol.asyncDispose]();
    },
  };
};

/** The successor is another node, which knows that the first one has died. */
const startInObjectStore: StartHooked = async (options = {}, after) => {
  const dir = after ? { path: after.dir, [Symbol.asyncDispose]: async () => {} } : await tempDir();
  const commonDir = join(dir.path, "hooks");
  const node = await startServicesNode(dir.path, after ? "n2" : "n1", {
    caller: pusher,
    hooks: { customHooksDir: commonDir, ...options },
    nodes: new Map([["n1", !after]]),
  });
  const repositories = node.deps.repositories() as ClusteredRepositories;
  const stopping = new AbortController();
  const telling = repositories.hookOutbox?.run(stopping.signal);
  const stop = async () => {
    stopping.abort();
    await telling;
    await node[Symbol.asyncDispose]();
  };
  return {
    ...{ repositories, url: node.url, lists: false, dir: dir.path, commonDir, stop },
    ownDir: (path) => join(commonDir, "repositories", path, "custom_hooks"),
    [Symbol.asyncDispose]: async () => {
      await stop();
      await dir[Symbol.asyncDispose]();
    },
  };
};

hooksCompliance("hooks of repositories on a plain disk", startOnPlainDisk);
hooksCompliance("hooks of repositories in an object store", startInObjectStore);
