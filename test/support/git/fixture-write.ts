import { neverAborted, unknownCaller } from "../../../src/base/index.ts";
import type { Git } from "../../../src/git/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import type { RefResult } from "../../../src/refs/index.ts";
import { PipelineWrite } from "../../../src/repository/write/pipeline-write.ts";
import type { WriteRequest } from "../../../src/repository/write/write-request.ts";
import type { GitFixture } from "./git-fixture.ts";

export type Commit = (request: WriteRequest, signal: AbortSignal) => Promise<readonly RefResult[]>;

/** The real pipeline, without hooks, over a fixture or a `commit` of the test's own. */
export class FixtureWrite extends PipelineWrite {
  readonly commit: Commit;
  readonly #quarantineDir: string;

  constructor(git: Git, fixture: GitFixture, quarantineDir: string, commit: Commit = (request) => fixture.publish(request)) {
    const target = { repository: { storageName: "default", relativePath: "a.git" }, caller: unknownCaller, base: 0 };
    super(fixture.view(), target, { git, logger: silentLogger, pushHooks: { begin: async () => undefined } });
    this.commit = commit;
    this.#quarantineDir = quarantineDir;
  }

  async quarantineDir(): Promise<string> {
    return this.#quarantineDir;
  }
}

/** The refs among `commands` that lack objects in a fixture and the quarantine `dir`. */
export async function disconnected(git: Git, fixture: GitFixture, dir: string, commands: WriteRequest["commands"]) {
  return await (await git.quarantine(fixture.view(), { dir }, neverAborted)).disconnected(commands, neverAborted);
}
