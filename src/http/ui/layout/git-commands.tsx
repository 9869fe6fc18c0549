import type { Child } from "hono/jsx";
import { repositoryPath } from "../../site/index.ts";
import { Command } from "./command.tsx";
import type { LinkedRepository } from "./page-url.ts";

interface GitCommandsProps {
  readonly repository: LinkedRepository;
  readonly branch: string;
  /** The base URL under which the client reaches this node. */
  readonly baseUrl: string;
}

/** The commands that clone a repository and push to it. */
export function GitCommands({ repository, branch, baseUrl }: GitCommandsProps): Child {
  const url = cloneUrl(baseUrl, repository);
  // Users paste this into a shell, and branch names may contain shell metacharacters.
  const pushed = /^[\w.][\w./-]*$/.test(branch) ? branch : "HEAD";
  return (
    <div class="commands">
      <Command label="Clone" text={`git clone ${url}`} />
      <Command label="Push" text={`git push ${url} ${pushed}`} />
    </div>
  );
}

/** The clone URL of a repository, with shell metacharacters percent-encoded. */
export function cloneUrl(baseUrl: string, repository: LinkedRepository): string {
  const path = repositoryPath(repository, repository.namesStorage).replace(
    /[!'()*]/g,
    (character) => `%${character.charCodeAt(0).toString(16).toUpperCase()}`,
  );
  return `${baseUrl.replace(/\/+$/, "")}${path}`;
}
