import { CodedError } from "../../../src/base/index.ts";
import type { GitalyClient } from "../../../src/client/index.ts";
import type { RepositoryMessage } from "../grpc/gitaly-scene.ts";

export interface CarefulBranchOptions {
  readonly client: Pick<GitalyClient, "commit">;
  readonly repository: RepositoryMessage;
  readonly name: string;
  /** The commit that the branch is at. */
  readonly start: string;
}

/** After these errors a client may ask again. */
const passing = ["conflict", "node_unavailable", "outcome_unknown", "redirect_exhausted"] as const;

/** A branch that only one client moves. After an error, the client finds out whether its commit counts, and asks again only if it does not. */
export class CarefulBranch {
  readonly name: string;
  /** The commits that count, oldest first. */
  readonly commits: string[] = [];
  readonly #options: CarefulBranchOptions;

  constructor(options: CarefulBranchOptions) {
    this.name = options.name;
    this.#options = options;
  }

  get tip(): string {
    return this.commits.at(-1) ?? this.#options.start;
  }

  /** Adds a commit with this subject, which no other commit of the branch may have. `make` gets the commit that must be its parent. */
  async add(subject: string, make: (tip: string) => Promise<string | undefined>, signal: AbortSignal): Promise<void> {
    let made: string | undefined;
    while (made === undefined) {
      signal.throwIfAborted();
      try {
        made = await make(this.tip);
      } catch (error) {
        made = await this.#find(subject, signal);
        if (made === undefined && !isPassing(error)) throw error;
      }
    }
    this.commits.push(made);
  }

  /** The commit that follows the tip, if the branch has one. Throws if the branch is anywhere else. */
  async #find(subject: string, signal: AbortSignal): Promise<string | undefined> {
    const { client, repository, name } = this.#options;
    const request = { repository, revision: Buffer.from(`refs/heads/${name}`) };
    let answer: Awaited<ReturnType<typeof client.commit.findCommit>> | undefined;
    while (!answer) {
      signal.throwIfAborted();
      answer = await client.commit.findCommit(request, { signal }).catch((error: unknown) => {
        if (!isPassing(error)) throw error;
        return undefined;
      });
    }
    const { commit } = answer;
    if (commit?.id === this.tip) return undefined;
    if (commit?.subject.toString() === subject && commit.parentIds[0] === this.tip) return commit.id;
    throw new Error(`${name} is at ${commit?.id} (${commit?.subject}), but must be at ${this.tip} or at "${subject}"`);
  }
}

function isPassing(error: unknown): boolean {
  return passing.some((code) => CodedError.is(error, code));
}
