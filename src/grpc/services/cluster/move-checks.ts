import { type Deadline, type RepositoryName, startDeadline } from "../../../base/index.ts";
import { type Move, moveOf } from "../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

export type MoveChecksDeps = Pick<ServicesDeps, "repositories" | "clock" | "logger">;

/** For all checks of a call, which may have to download the repository. */
const timeoutMs = 10_000;

const messages = { "fast-forward": "REF_MOVE_FAST_FORWARD", forced: "REF_MOVE_FORCED", unknown: "REF_MOVE_UNSPECIFIED" } as const;

type Ref = Parameters<typeof moveOf>[1];

/** Tells force-pushes from fast-forwards for one call. It never fails, since operators need that call most for a damaged repository. */
export class MoveChecks implements AsyncDisposable {
  readonly #name: RepositoryName;
  readonly #deps: MoveChecksDeps;
  readonly #deadline: Deadline;
  /** The newest version, and the earlier one that was opened last. */
  #newest: Promise<RepositoryVersion | undefined> | undefined;
  #earlier: { readonly generation: number; readonly version: RepositoryVersion | undefined } | undefined;

  constructor(name: RepositoryName, deps: MoveChecksDeps, signal: AbortSignal) {
    this.#name = name;
    this.#deps = deps;
    this.#deadline = startDeadline(deps.clock, timeoutMs, signal);
  }

  /** `generation` has both objects. It is opened only if the repository was pruned or removed since. Call this for one ref at a time. */
  async check(ref: Ref, generation?: number): Promise<(typeof messages)[keyof typeof messages]> {
    this.#newest ??= this.#attempt((signal) => this.#deps.repositories().open(this.#name, signal));
    const move = (await this.#moveIn(await this.#newest, ref)) ?? (await this.#moveIn(this.#earlier?.version, ref));
    if (move || generation === undefined || generation === this.#earlier?.generation) return messages[move ?? "unknown"];
    await this.#earlier?.version?.[Symbol.asyncDispose]();
    const version = await this.#attempt((signal) => generationsOf(this.#deps).open(this.#name, generation, signal));
    this.#earlier = { generation, version };
    return messages[(await this.#moveIn(version, ref)) ?? "unknown"];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#deadline[Symbol.dispose]();
    await (await this.#newest)?.[Symbol.asyncDispose]();
    await this.#earlier?.version?.[Symbol.asyncDispose]();
  }

  async #moveIn(version: RepositoryVersion | undefined, ref: Ref): Promise<Move | undefined> {
    return version && (await this.#attempt((signal) => moveOf(version, ref, signal)));
  }

  async #attempt<T>(work: (signal: AbortSignal) => Promise<T>): Promise<T | undefined> {
    const { signal } = this.#deadline;
    try {
      return signal.aborted ? undefined : await work(signal);
    } catch (error) {
      this.#deps.logger.debug("the old and new value of a ref could not be compared", { relativePath: this.#name.relativePath, error });
      return undefined;
    }
  }
}
