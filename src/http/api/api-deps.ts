import type { Clock, MemoryBudget } from "../../base/index.ts";
import type { LfsWriter } from "../../operations/write/index.ts";
import type { Repositories } from "../../repository/index.ts";

export interface ApiDeps {
  readonly repositories: () => Repositories;
  readonly lfs: () => LfsWriter;
  /** The first one needs no name in URLs. */
  readonly storageNames: readonly string[];
  readonly clock: Clock;
  /** What request bodies draw on. Default: no limit. */
  readonly memory?: MemoryBudget | undefined;
}
