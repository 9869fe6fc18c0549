import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, formatTable } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { type RepoOptions, withRepository } from "./storage.ts";
import { loadTextDecoders } from "./text-decoders.ts";

/** Options of `repo log`. */
export interface LogOptions extends RepoOptions {
  readonly limit: string;
  readonly path?: string;
}

interface FormattedCommit {
  readonly id: string;
  readonly time: string;
  readonly author: string;
  readonly subject: string;
}

/** Prints the commits that a revision contains, the newest first. */
export async function runRepoLog(repo: string, revision: string, options: LogOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(repo);
  if (!/^[1-9][0-9]{0,3}$/.test(options.limit)) throw new UsageError("--limit must be a whole number from 1 to 9999");
  const decode = await loadTextDecoders();
  const commits = await withRepository(relativePath, options, context, async ({ client, repository, signal }) => {
    const found: FormattedCommit[] = [];
    const request = {
      repository,
      revision: Buffer.from(revision),
      limit: Number(options.limit),
      paths: options.path === undefined ? [] : [Buffer.from(options.path)],
      globalOptions: { literalPathspecs: true },
    };
    for await (const page of client.commit.findCommits(request, { signal })) {
      for (const commit of page.commits) {
        // The server sends a date beyond JavaScript's range for a malformed one. Git shows those as 1970 too.
        const time = new Date(new Date(Number(commit.author?.date?.seconds ?? 0) * 1000).getTime() || 0).toISOString();
        found.push({ id: commit.id, time, ...decode.commit(commit) });
      }
    }
    return found;
  });
  if (options.json) context.io.stdout(formatJson(commits));
  else {
    const rows = commits.map(({ id, time, author, subject }) => [id.slice(0, 10), time, author, subject]);
    context.io.stdout(formatTable(["COMMIT", "TIME", "AUTHOR", "SUBJECT"], rows));
  }
  return 0;
}
