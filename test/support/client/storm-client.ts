import { join } from "node:path";
import { git, runGit } from "../git/stock-git.ts";

/** A branch and the commits that the cluster has acknowledged on it, in order. */
export interface Acknowledged {
  readonly branch: string;
  readonly oid: string;
}

export interface StormClientOptions {
  readonly number: number;
  /** Clients with equal numbers modulo this share a second branch, on which they get in each other's way. */
  readonly teams: number;
  readonly root: string;
  /** The repository's URL on some node, another one each time. */
  readonly url: () => string;
  readonly acknowledged: Acknowledged[];
}

/** A user with a clone who commits, pushes and fetches until `isOver`. Goes on after every error, as people do. */
export async function runStormClient(options: StormClientOptions, isOver: () => boolean): Promise<void> {
  const { number, teams, root, url, acknowledged } = options;
  const dir = join(root, `client-${number}`);
  const own = `own-${number}`;
  const shared = `team-${number % teams}`;
  await git("init", "--quiet", `--initial-branch=${own}`, dir);
  const push = async (branch: string) => {
    const oid = (await git("-C", dir, "rev-parse", "HEAD")).trim();
    const { code } = await runGit(["-C", dir, "push", "--quiet", url(), `HEAD:refs/heads/${branch}`]);
    if (code === 0) acknowledged.push({ branch, oid });
  };
  const commit = (text: string) => git("-C", dir, "commit", "--quiet", "--allow-empty", "-m", `${number}: ${text}`);
  for (let round = 0; !isOver(); round++) {
    if (round > 0) await git("-C", dir, "checkout", "--quiet", own);
    await commit(`round ${round}`);
    await push(own);
    if (isOver()) return;
    // Another client may have pushed to the shared branch, so start from what is there.
    const fetched = await runGit(["-C", dir, "fetch", "--quiet", url(), `refs/heads/${shared}`]);
    if (fetched.code !== 0 && !fetched.stderr.includes("couldn't find remote ref")) continue;
    if (fetched.code === 0) await git("-C", dir, "checkout", "--quiet", "--detach", "FETCH_HEAD");
    else await git("-C", dir, "checkout", "--quiet", "--detach");
    await commit(`shared ${round}`);
    await push(shared);
  }
}
