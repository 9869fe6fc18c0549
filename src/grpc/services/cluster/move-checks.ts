import type { RepositoryName } from "../../../base/index.ts";
import { MoveComparer, type RefMove } from "../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

export type MoveChecksDeps = Pick<ServicesDeps, "repositories" | "clock" | "logger">;

/** For all checks of a call, which may have to download the repository. */
const timeoutMs = 10_000;

const messages = { "fast-forward": "REF_MOVE_FAST_FORWARD", forced: "REF_MOVE_FORCED", unknown: "REF_MOVE_UNSPECIFIED" } as const;

/** Compares the moves of one call, each in a version that has its objects. It never fails. */
export class MoveChecks implements AsyncDisposable {
  readonly #name: RepositoryName;
  readonly #deps: MoveChecksDeps;
  readonly #comparer: MoveComparer;
  /** The newest version, and the earlier one that was opened last. */
  #newest: Promise<RepositoryVersion | undefined> | undefined;
  #earlier: { readonly generation: number; readonly version: RepositoryVersion | undefined } | undefined;

  constructor(name: RepositoryName, deps: MoveChecksDeps, signal: AbortSignal) {
    this.#name = name;
    this.#deps = deps;
    this.#comparer = new MoveComparer({ relativePath: name.relativePath, timeoutMs }, deps, signal);
  }

  /** `generation` has both objects. It is opened only if the repository was pruned or removed since. Call this for one ref at a time. */
  async check(ref: RefMove, generation?: number): Promise<(typeof messages)[keyof typeof messages]> {
    this.#newest ??= this.#comparer.attempt((signal) => this.#deps.repositories().open(this.#name, signal));
    const move = (await this.#comparer.moveIn(await this.#newest, ref)) ?? (await this.#comparer.moveIn(this.#earlier?.version, ref));
    if (move || generation === undefined || generation === this.#earlier?.generation) return messages[move ?? "unknown"];
    await this.#earlier?.version?.[Symbol.asyncDispose]();
    const version = await this.#comparer.attempt((signal) => generationsOf(this.#deps).open(this.#name, generation, signal));
    this.#earlier = { generation, version };
    return messages[(await this.#comparer.moveIn(version, ref)) ?? "unknown"];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#comparer[Symbol.dispose]();
    await (await this.#newest)?.[Symbol.asyncDispose]();
    await this.#earlier?.version?.[Symbol.asyncDispose]();
  }
}
