import { stat } from "node:fs/promises";
import { resolve } from "node:path";
import { CodedError, checkRelativePath } from "../../../base/index.ts";
import { UsageError } from "../../errors.ts";
import { plain } from "../../output.ts";
import { DirectorySource } from "./directory-source.ts";
import { findRepositories, nameOfDirectory } from "./find-repositories.ts";
import type { ImportJob } from "./import-repository.ts";
import type { GitDeps } from "./run-git.ts";
import type { Scratch } from "./scratch.ts";
import { UrlSource } from "./url-source.ts";

export interface NamingOptions {
  /** Prepended to the path of each repository. */
  readonly prefix?: string;
  /** The path of the only repository. */
  readonly as?: string;
}

/** A source that was named or found but cannot be imported. */
interface ImpossibleJob {
  readonly relativePath: string;
  readonly source: string;
  readonly reason: string;
}

export interface JobList {
  readonly jobs: readonly ImportJob[];
  readonly impossible: readonly ImpossibleJob[];
}

export interface ListDeps {
  readonly cwd: string;
  readonly scratch: Scratch;
  readonly git: GitDeps;
}

/** Expands `names`, which are directories and URLs, to repositories and their destinations. Errors: {@link UsageError}. */
export async function listJobs(names: readonly string[], naming: NamingOptions, deps: ListDeps, signal: AbortSignal): Promise<JobList> {
  const jobs: ImportJob[] = [];
  const impossible: ImpossibleJob[] = [];
  const add = (path: string, source: ImportJob["source"]) => {
    const relativePath = naming.as ?? prefixed(path, naming.prefix);
    try {
      jobs.push({ relativePath: checkRelativePath(relativePath), source });
    } catch (error) {
      if (!CodedError.is(error, "invalid_path")) throw error;
      impossible.push({ relativePath, source: source.name, reason: error.message });
    }
  };
  for (const name of names) {
    const path = resolve(deps.cwd, name);
    const kind = await stat(path).catch(() => undefined);
    if (kind?.isDirectory()) {
      const { repositories, problems } = await findRepositories(path, signal);
      if (repositories.length + problems.length === 0) throw new UsageError(`there is no git repository at or below ${plain(name)}`);
      for (const found of repositories) add(found.path || nameOfDirectory(path), new DirectorySource(found.gitDir, deps.git));
      impossible.push(
        ...problems.map((problem) => ({ relativePath: problem.path, source: resolve(path, problem.path), reason: problem.reason })),
      );
    } else if (kind) add(nameOfDirectory(path), new UrlSource(path, deps.scratch, deps.git));
    else add(nameInUrl(checkUrl(name)), new UrlSource(name, deps.scratch, deps.git));
  }
  if (naming.as !== undefined && jobs.length + impossible.length !== 1) {
    throw new UsageError(
      "--as names a single repository",
      `there are ${jobs.length + impossible.length}; --prefix puts a path before each`,
    );
  }
  refuseDuplicates(jobs);
  return { jobs, impossible };
}

function prefixed(path: string, prefix: string | undefined): string {
  const cleaned = (prefix ?? "").replace(/\/+$/, "");
  return cleaned === "" ? path : `${cleaned}/${path}`;
}

/** Accepts what git treats as a URL: with a scheme, or HOST:PATH for SSH. */
function checkUrl(name: string): string {
  if (/^[a-z][a-z0-9+.-]*:\/\/[^/?#]*:[^/?#]*@/i.test(name)) {
    throw new UsageError("a password in a URL is visible to every user of this machine", "use a git credential helper");
  }
  if (!/^[a-z][a-z0-9+.-]*:\/\/./i.test(name) && !/^[^/:\s-][^/:\s]*:[^:]/.test(name)) {
    throw new UsageError(`there is no directory ${plain(name)}`, "a source is a directory, or a URL that git can fetch");
  }
  return name;
}

function nameInUrl(url: string): string {
  return (
    url
      .replace(/[?#].*$/, "")
      .replace(/\/+$/, "")
      .split(/[/:]/)
      .at(-1) ?? ""
  );
}

function refuseDuplicates(jobs: readonly ImportJob[]): void {
  const sources = new Map<string, string>();
  for (const { relativePath, source } of jobs) {
    const other = sources.get(relativePath);
    if (other !== undefined) {
      throw new UsageError(
        `${plain(other)} and ${plain(source.name)} would both become ${plain(relativePath)}`,
        "import them one by one, with --as or --prefix",
      );
    }
    sources.set(relativePath, source.name);
  }
}
