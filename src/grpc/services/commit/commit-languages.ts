import { createHash } from "node:crypto";
import { CodedError } from "../../../base/index.ts";
import { cacheKeyOf, TreeLanguages } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { defaultBranch } from "../ref/default-branch.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CommitLanguages: the programming and markup languages of a commit with their shares in percent, the largest first. */
export function commitLanguages(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  const trees = new TreeLanguages();
  return async (request: RequestOf<"CommitLanguages">, call: CallContext): Promise<ResponseOf<"CommitLanguages">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = request.revision.toString("latin1");
    if (revision !== "") checkRevision(revision);
    await using version = await openForRead(deps, name, call);
    const start = revision === "" ? defaultBranch(version) : preferBranch(version, revision);
    if (start === undefined) return {};
    const tree = await version.describeObject(start, { as: "tree" }, call.signal);
    // Gitaly's clients recognize a missing commit by this code. They would take NOT_FOUND for a missing repository.
    if (!tree) throw new CodedError("internal", "revision names no commit");
    const sizes = await trees.of(version, cacheKeyOf(version, name), tree.oid, call.signal);
    const totalBytes = sizes.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    const languages = sizes.map(({ language, sizeBytes }) => ({
      name: language.name,
      share: (100 * sizeBytes) / totalBytes,
      color: language.color ?? colorOf(language.name),
      bytes: String(sizeBytes),
      languageId: String(language.languageId),
    }));
    return { languages };
  };
}

/** In this call, a short name means a branch rather than a tag. */
function preferBranch({ refs }: RepositoryVersion, revision: string): string {
  const branch = `refs/heads/${revision}`;
  return !/^[0-9a-f]{40,64}$/.test(revision) && refs.get(branch) ? branch : revision;
}

/** A deterministic colour for a language that has none. */
function colorOf(name: string): string {
  return `#${createHash("sha256").update(name).digest("hex").slice(0, 6)}`;
}
