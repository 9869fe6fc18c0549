import { CodedError } from "../../../base/index.ts";
import type { Git } from "../../../git/index.ts";
import { defaultHead } from "../../../refs/index.ts";
import { creationsOf, forkedRefs } from "../../forked-refs.ts";
import type { ForkOptions, RepositoryWrite } from "../../repositories.ts";
import type { RepositoryVersion } from "../../repository-version.ts";
import type { StandaloneDraftOptions } from "./standalone-draft.ts";

/** Copies the branches and tags of a repository, with their history, into a draft and commits that. */
export async function forkStandalone(
  source: RepositoryVersion,
  { branch }: ForkOptions,
  { draft, git }: { readonly draft: (options: StandaloneDraftOptions) => Promise<RepositoryWrite>; readonly git: Git },
  signal: AbortSignal,
): Promise<void> {
  const { objectFormat } = source;
  const { entries, symbolicRefs, oids } = await forkedRefs(source, branch);
  // A detached HEAD names no branch that the fork could have.
  const head = branch ?? (source.head === "HEAD" ? undefined : source.head);
  await using write = await draft({
    objectFormat,
    head: head ?? defaultHead,
    headChosen: head !== undefined,
    symbolicRefs,
  });
  const dir = await write.quarantineDir();
  const pack = await source.read((view) => git.packHistory(view, oids, dir, signal), signal);
  // Like a bundle, it sets HEAD if none was chosen.
  const results = await write.commit({ origin: "bundle", commands: creationsOf(entries, objectFormat), atomic: true, pack }, signal);
  const refused = results.find(({ status }) => status !== "ok");
  if (refused) throw new CodedError("internal", "a ref of a fork could not be written", { ref: refused.ref });
}
