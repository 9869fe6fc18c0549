import type { CliContext } from "../context.ts";
import { formatBytes, formatJson, formatTable } from "../output.ts";
import { withClient } from "../with-client.ts";
import { type FormattedRepository, formatRepository } from "./repository-info.ts";
import type { RepoOptions } from "./storage.ts";
import { loadTextDecoders } from "./text-decoders.ts";

/** Options of `repo list`. */
export interface ListOptions extends RepoOptions {
  readonly prefix?: string;
}

/** Prints the repositories of a storage in byte order of their paths. */
export async function runRepoList(options: ListOptions, context: CliContext): Promise<number> {
  const decode = await loadTextDecoders();
  const rows = await withClient(options, context, async (client, signal) => {
    const found: FormattedRepository[] = [];
    const request = { prefix: options.prefix ?? "", storageName: options.storage ?? "" };
    for await (const { repositories } of client.cluster.listRepositories(request, { signal })) {
      found.push(...repositories.map((info) => formatRepository(info, decode)));
    }
    return found;
  });
  if (options.json) context.io.stdout(formatJson(rows));
  else if (rows.length === 0) context.io.stdout("no repositories\n");
  else {
    const cells = rows.map((row) => [
      row.relative_path,
      row.object_format,
      row.default_branch,
      row.generation,
      formatBytes(row.size_bytes),
      row.refs,
      row.packs,
    ]);
    context.io.stdout(formatTable(["PATH", "FORMAT", "BRANCH", "GENERATION", "SIZE", "REFS", "PACKS"], cells));
  }
  return 0;
}
