import { CodedError } from "../../base/index.ts";
import type { CliContext } from "../context.ts";
import { formatBytes, formatJson, formatPairs } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { formatPattern } from "./protection-options.ts";
import { formatRepository } from "./repository-info.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";
import { loadTextDecoders } from "./text-decoders.ts";

/** Prints the details of one repository. */
export async function runRepoInfo(path: string, options: RepoOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const get = ({ client, repository, signal }: RepositoryCall) => client.cluster.getRepository({ repository }, { signal });
  const { repository: info, symbolicRefs, protectedBranches } = await withRepository(relativePath, options, context, get);
  if (!info) throw new CodedError("protocol_error", "the node's response has no repository", { relativePath: path });
  const decode = await loadTextDecoders();
  const symbolicPairs = symbolicRefs.map(({ name, target }): [string, string] => [decode.name(name), decode.name(target)]);
  const patterns = protectedBranches.map(formatPattern);
  const formatted = { ...formatRepository(info, decode), symbolic_refs: Object.fromEntries(symbolicPairs), protected_branches: patterns };
  if (options.json) context.io.stdout(formatJson(formatted));
  else {
    // A standalone repository has none of these.
    const inCluster: [string, string | number][] = [
      ["id", formatted.id],
      ["generation", formatted.generation],
      ["replicas", formatted.replicas],
      ...(formatted.zone === null
        ? []
        : [["zone", `${formatted.zone}, ${formatted.zone_pinned ? "only there" : "preferred"}`] as [string, string]]),
      ...(formatted.expires_at === null ? [] : [["expires", formatted.expires_at] as [string, string]]),
    ];
    const pairs: [string, string | number][] = [
      ["path", formatted.relative_path],
      ["object format", formatted.object_format],
      ["default branch", formatted.default_branch],
      ...symbolicPairs.map(([name, target]): [string, string] => ["symbolic ref", `${name} -> ${target}`]),
      ...patterns.map((pattern): [string, string] => ["protected", pattern]),
      ["size", formatBytes(formatted.size_bytes)],
      ["refs", formatted.refs],
      ["packs", formatted.packs],
      ...(formatted.id === "" ? [] : inCluster),
    ];
    context.io.stdout(formatPairs(pairs));
  }
  return 0;
}
