import type { GitalyClient } from "../../../src/client/index.ts";
import { encodePktString } from "../../../src/git/protocol/pkt-line.ts";
import { BranchHistory } from "../../bench/load-commits.ts";
import { readAll } from "../base/read-all.ts";
import { here, LeasedRepository } from "../cluster/leased-repository.ts";

/** A repository that gets pushes as GitLab sends them. */
export class PushedRepository extends LeasedRepository {
  readonly #histories = new Map<string, BranchHistory>();

  /** Pushes one commit, which `node` serves itself. Errors: if the push is rejected. */
  async push(node: GitalyClient, branch = "main", glId = "user-1"): Promise<void> {
    const history = this.#histories.get(branch) ?? new BranchHistory();
    this.#histories.set(branch, history);
    const { before, oid, pack } = history.next();
    const command = encodePktString(`${before} ${oid} refs/heads/${branch}\0report-status`);
    const { repository } = this;
    async function* requests() {
      yield { repository, glId, glRepository: "project-1" };
      yield { data: Buffer.concat([Buffer.from(`${command}0000`), pack]) };
    }
    const report = Buffer.concat((await readAll(node.smartHttp.postReceivePack(requests(), here))).map(({ data }) => data));
    if (!report.includes(`ok refs/heads/${branch}`)) throw new Error(`the push failed: ${report}`);
  }
}
