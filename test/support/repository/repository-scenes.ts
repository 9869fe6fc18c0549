import { type Code, CodedError, neverAborted, type RepositoryName } from "../../../src/base/index.ts";
import type { CreateOptions, Repositories } from "../../../src/repository/index.ts";
import { TempRepo } from "../git/temp-repo.ts";

/** Repositories of one kind, behind an HTTP front for stock git. */
export interface RepositoriesUnderTest extends AsyncDisposable {
  readonly repositories: Repositories;
  readonly url: string;
  /** Whether `list` works without a database server. */
  readonly lists: boolean;
}

/** Options of a repository whose HEAD nobody chose. */
export const plain: CreateOptions = { objectFormat: "sha1", head: "refs/heads/main", headChosen: false };

/** A repository of the only storage. */
export const named = (relativePath: string): RepositoryName => ({ storageName: "default", relativePath });

/** Makes repositories of the kind that `started` returns, and reads what they have. */
export function repositoryScenes(started: () => RepositoriesUnderTest) {
  let count = 0;
  const open = (name: RepositoryName) => started().repositories.open(name, neverAborted);
  return {
    /** A new repository, and a work tree whose `origin` it is. */
    scene: async (options: Partial<CreateOptions> = {}) => {
      const { repositories, url } = started();
      const path = `group/r${count++}.git`;
      const name = named(path);
      await repositories.create(name, { ...plain, ...options }, neverAborted);
      const work = await TempRepo.create({ objectFormat: options.objectFormat ?? "sha1" });
      await work.git("remote", "add", "origin", `${url}/${path}`);
      return { name, path, work, url: `${url}/${path}`, [Symbol.asyncDispose]: () => work[Symbol.asyncDispose]() };
    },
    refsOf: async (name: RepositoryName) => {
      await using version = await open(name);
      return Object.fromEntries([...version.refs.withPrefix("")].map(({ name: ref, oid }) => [ref, oid]));
    },
    headOf: async (name: RepositoryName) => {
      await using version = await open(name);
      return version.head;
    },
  };
}

/** The code that a call fails with; undefined where it succeeds. */
export async function codeOf(call: Promise<unknown>): Promise<Code | undefined> {
  try {
    await call;
    return undefined;
  } catch (error) {
    if (CodedError.is(error)) return error.code;
    throw error;
  }
}
