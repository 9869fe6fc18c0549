import { CodedError } from "../../base/index.ts";
import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { longCommandTimeoutMs } from "../with-client.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";

/** Writes the content of a file as it was at a revision. `object` is REVISION:PATH, as git writes it. */
export async function runRepoCat(repo: string, object: string, options: RepoOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(repo);
  const [, revision = "", path = ""] = /^([^:]+):(.+)$/s.exec(object) ?? [];
  if (path === "") throw new UsageError("name a file as REVISION:PATH, for example main:README.md");
  const print = async ({ client, repository, signal }: RepositoryCall) => {
    const request = { repository, revision: Buffer.from(revision), path: Buffer.from(path) };
    for await (const { type, data } of client.commit.treeEntry(request, { signal })) {
      if (type !== "BLOB") throw new CodedError("failed_precondition", `this is a ${type.toLowerCase()}, not a file`, { path });
      await context.io.writeBytes("stdout", data);
    }
  };
  await withRepository(relativePath, options, context, print, longCommandTimeoutMs);
  return 0;
}
