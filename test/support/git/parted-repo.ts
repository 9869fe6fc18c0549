import type { GitalyCaller, RepositoryMessage } from "../grpc/gitaly-scene.ts";
import { TempRepo } from "./temp-repo.ts";

/** A repository whose branches `main` and `other` have each changed a file of their own since they parted. */
export interface PartedRepo extends AsyncDisposable {
  readonly work: TempRepo;
  readonly repository: RepositoryMessage;
  /** The tip of `main`. */
  readonly ours: string;
  /** The tip of `other`. */
  readonly theirs: string;
  /** The value of a ref in the published repository; "" if it has none. */
  valueOf(ref: string): Promise<string>;
}

/** Publishes such a repository. `more` may change it before. */
export async function partedRepo(
  node: GitalyCaller,
  { objectFormat, more = async () => {} }: { objectFormat?: "sha1" | "sha256"; more?: (work: TempRepo) => Promise<unknown> } = {},
): Promise<PartedRepo> {
  const work = await TempRepo.create(objectFormat ? { objectFormat } : {});
  await work.commit("a", "1\n2\n3\n4\n5\n");
  await work.git("checkout", "-q", "-b", "other");
  const theirs = await work.commit("b", "theirs\n");
  await work.git("checkout", "-q", "main");
  const ours = await work.commit("c", "ours\n");
  await more(work);
  const repository = await node.publish(work);
  return {
    ...{ work, repository, ours, theirs },
    valueOf: async (ref) => (await work.git("ls-remote", node.urlOf(repository), ref)).split("\t")[0] ?? "",
    [Symbol.asyncDispose]: () => work[Symbol.asyncDispose](),
  };
}
