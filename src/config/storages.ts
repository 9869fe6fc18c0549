import { resolve, sep } from "node:path";
import type { StorageDirectory } from "./config.ts";
import type { KeyName, Values } from "./keys.ts";
import type { Merged } from "./merge.ts";
import type { Problem } from "./problems.ts";

/** Prefixes of the keys that do not apply to a standalone node. The first matching entry gives the message. */
const clusterKeys: readonly (readonly [prefix: string, sentence: string])[] = [
  ["cluster.join_addrs", "a node with [[storage]] directories joins no cluster"],
  ["cluster.", "a node with [[storage]] directories is not part of a cluster"],
  ["object_storage.", "a node with [[storage]] directories keeps its repositories there and has no object store"],
  ["database.", "a node with [[storage]] directories has no database"],
  ["catalog.", "a node with [[storage]] directories lists what is on its disks and has no catalog"],
  ["storage.", "a node with [[storage]] directories leaves their housekeeping to git"],
  ["cache.", "a node with [[storage]] directories reads them directly and has no cache"],
  ["http.token_keys", "repositories in [[storage]] directories have no id that a token could name"],
  ["processes", "only one process may serve [[storage]] directories"],
  ["routing.", "a node with [[storage]] directories serves every call itself"],
];

/** The storages in the file, with absolute paths. Empty on a node of a cluster. */
export function storageDirectories({ settings }: Pick<Merged, "settings">, cwd: string): readonly StorageDirectory[] {
  const storages = (settings.get("storage")?.value ?? []) as Values["storage"];
  return storages.map(({ name, path }) => ({ name, path: resolve(cwd, path) }));
}

/** Whether the node serves plain directories and is not part of a cluster. */
export function isStandalone({ settings }: Pick<Merged, "settings">): boolean {
  return settings.get("cluster.enabled")?.value === false || ((settings.get("storage")?.value ?? []) as Values["storage"]).length > 0;
}

/** Whether gRPC has no plaintext TCP port. As in Gitaly, a file that sets another gRPC listener and no TCP address opens none. */
export function hasNoPlaintextPort(merged: Pick<Merged, "settings">): boolean {
  const { settings } = merged;
  const hasOther = settings.has("socket_path") || settings.has("tls_listen_addr");
  return isStandalone(merged) && hasOther && settings.get("listen_addr")?.source === "default";
}

/** Whether the key does not apply to this node. Such keys are not shown. */
export function isInapplicable(merged: Pick<Merged, "settings">, key: KeyName): boolean {
  if (key === "listen_addr") return hasNoPlaintextPort(merged);
  if (!isStandalone(merged)) return key === "storage";
  if (key === "cluster.enabled") return merged.settings.get(key)?.source === "default";
  return clusterKeys.some(([prefix]) => key.startsWith(prefix));
}

/** Finds problems of the storages, and keys that contradict them. `problemAt` creates a problem at the location of a key. */
export function storageProblems(merged: Merged, cwd: string, problemAt: (key: KeyName, message: string) => Problem): Problem[] {
  if (!isStandalone(merged)) return [];
  const storages = storageDirectories(merged, cwd);
  const enabled = merged.settings.get("cluster.enabled");
  const problems: Problem[] = [];
  if (storages.length === 0 && merged.problems.every(({ name }) => !name.startsWith("storage"))) {
    problems.push(problemAt("cluster.enabled", "a node outside of a cluster needs a [[storage]] with a name and a path in its file"));
  }
  if (enabled?.value === true && enabled.source !== "default") {
    problems.push(problemAt("cluster.enabled", "must not be true beside [[storage]]: such a node is not part of a cluster"));
  }
  for (const [key, { source }] of merged.settings) {
    const [, sentence] = clusterKeys.find(([prefix]) => key.startsWith(prefix)) ?? [];
    if (sentence !== undefined && source !== "default" && key !== "cluster.enabled") problems.push(problemAt(key, sentence));
  }
  for (const [index, storage] of storages.entries()) {
    for (const other of storages.slice(0, index)) {
      const message = conflict(storage, other);
      const location = merged.settings.get("storage")?.locationOf?.([index]);
      if (message !== undefined) problems.push({ ...problemAt("storage", message), ...location });
    }
  }
  return problems;
}

/** Explains why two storages cannot exist together; undefined if they can. As with Gitaly, two names may share one directory. */
function conflict(a: StorageDirectory, b: StorageDirectory): string | undefined {
  if (a.name === b.name) return `two storages have the name "${a.name}"`;
  const isInside = (inner: string, outer: string) => inner !== outer && inner.startsWith(outer.endsWith(sep) ? outer : `${outer}${sep}`);
  if (!isInside(a.path, b.path) && !isInside(b.path, a.path)) return undefined;
  return `the directories of "${b.name}" and "${a.name}" must not be one inside the other: ${b.path}, ${a.path}`;
}
