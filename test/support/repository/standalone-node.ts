import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { type Caller, type Clock, neverAborted, type RepositoryName, systemClock, systemRandom } from "../../../src/base/index.ts";
import { createGit, type Git, type GitOptions } from "../../../src/git/index.ts";
import { Hooks, type HooksOptions } from "../../../src/hooks/index.ts";
import { type Logger, noMetrics, silentLogger } from "../../../src/observability/index.ts";
import { postJson } from "../../../src/policy/auth/index.ts";
import type { Repositories } from "../../../src/repository/index.ts";
import { createSmartHttp } from "../../../src/repository/smart-http.ts";
import { StandaloneRepositories } from "../../../src/repository/standalone/standalone-repositories.ts";
import { SteppedTasks } from "../tasks/step-tasks.ts";
import { startSmartHttpFront } from "./smart-http-front.ts";

/** Repositories on a plain disk, behind an HTTP front for stock git. */
export interface StandaloneNode extends AsyncDisposable {
  readonly repositories: Repositories;
  readonly git: Git;
  readonly tasks: SteppedTasks;
  /** The directory of the only storage. */
  readonly root: string;
  readonly url: string;
}

/** Starts real standalone repositories in `dir/storage`. */
export async function startStandaloneNode(
  dir: string,
  options: {
    readonly git?: Partial<GitOptions>;
    readonly clock?: Clock;
    readonly logger?: Logger;
    readonly hooks?: Partial<HooksOptions>;
    readonly caller?: Caller;
    /** Called when a push is about to lock its refs. */
    readonly onRefTransaction?: () => void;
  } = {},
): Promise<StandaloneNode> {
  const { clock = systemClock } = options;
  const tasks = new SteppedTasks(clock);
  const shared = { clock, tasks, random: systemRandom, logger: options.logger ?? silentLogger };
  const root = join(dir, "storage");
  await mkdir(root, { recursive: true });
  const git = await createGit(options.git ?? {}, { ...shared, metrics: noMetrics });
  const startRefTransaction: Git["startRefTransaction"] = async (...args) => {
    const transaction = await git.startRefTransaction(...args);
    const prepare = transaction.prepare.bind(transaction);
    transaction.prepare = async (updates) => {
      options.onRefTransaction?.();
      await prepare(updates);
    };
    return transaction;
  };
  const repositories = new StandaloneRepositories(
    { storages: [{ name: "default", path: root }] },
    { ...shared, git: { ...git, startRefTransaction }, hooks: new Hooks(options.hooks ?? {}, { ...shared, git, post: postJson }) },
  );
  await repositories.prepare(neverAborted);
  const front = await startSmartHttpFront(
    createSmartHttp(() => repositories),
    options.caller,
  );
  return {
    repositories,
    git,
    tasks,
    root,
    url: front.url,
    [Symbol.asyncDispose]: async () => {
      await front[Symbol.asyncDispose]();
      await repositories[Symbol.asyncDispose]();
      await git[Symbol.asyncDispose]();
    },
  };
}

/** The name of a repository in the storage that tests use. */
export function named(relativePath: string): RepositoryName {
  return { storageName: "default", relativePath };
}
