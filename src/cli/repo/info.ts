import { CodedError } from "../../base/index.ts";
import type { CliContext } from "../context.ts";
import { formatBytes, formatJson, formatPairs } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { withClient } from "../with-client.ts";
import { shownRepository } from "./repository-info.ts";
import { askStorage, type RepoOptions } from "./storage.ts";

/** Prints the facts about one repository. */
export async function runRepoInfo(path: string, options: RepoOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const { repository: info, symbolicRefs } = await withClient(options, context, async (client, signal) => {
    const { name: storageName } = await askStorage(options, client, signal);
    return await client.cluster.getRepository({ repository: { storageName, relativePath } }, { signal });
  });
  if (!info) throw new CodedError("protocol_error", "the node's response has no repository", { relativePath: path });
  const leads = symbolicRefs.map(({ name, target }): [string, string] => [name.toString("utf8"), target.toString("utf8")]);
  const shown = { ...shownRepository(info), symbolic_refs: Object.fromEntries(leads) };
  if (options.json) context.io.stdout(formatJson(shown));
  else {
    // A repository on a plain disk has none of these.
    const inCluster: [string, string | number][] = [
      ["id", shown.id],
      ["generation", shown.generation],
      ["replicas", shown.replicas],
      ...(shown.zone === null ? [] : [["zone", `${shown.zone}, ${shown.zone_pinned ? "only there" : "preferred"}`] as [string, string]]),
      ...(shown.expires_at === null ? [] : [["expires", shown.expires_at] as [string, string]]),
    ];
    const pairs: [string, string | number][] = [
      ["path", shown.relative_path],
      ["object format", shown.object_format],
      ["default branch", shown.default_branch],
      ...leads.map(([name, target]): [string, string] => ["symbolic ref", `${name} -> ${target}`]),
      ["size", formatBytes(shown.size_bytes)],
      ["refs", shown.refs],
      ["packs", shown.packs],
      ...(shown.id === "" ? [] : inCluster),
    ];
    context.io.stdout(formatPairs(pairs));
  }
  return 0;
}
