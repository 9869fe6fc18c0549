import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { expect, test } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { simRandom } from "../support/base/sim-random.ts";
import { until } from "../support/base/until.ts";
import { ScratchCluster } from "../support/cluster/scratch-cluster.ts";
import { haproxyMissing } from "../support/db/haproxy.ts";
import { git, runGit } from "../support/git/stock-git.ts";
import { reserveListeners, reservePort } from "../support/network/reserved-port.ts";
import { PeerHome } from "../support/project/peer-home.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { sized, testSeed } from "../support/project/soak.ts";
import { gitaly } from "../support/server/gitaly-process.ts";

const random = simRandom(testSeed());

const { missing, required } = peerSuite("rolling-restart", haproxyMissing());
const { nodes, users } = sized({ ci: { nodes: 3, users: 6 }, soak: { nodes: 5, users: 10 } });

/** The configuration of docs/deploy for these servers. */
async function configurationFor(port: number, statsPort: number, servers: readonly string[]): Promise<string> {
  const text = await readFile(join(packageRoot, "docs", "deploy", "haproxy-git.cfg"), "utf8");
  const general = text.split("\n").filter((line) => !/^\s*(server|bind) /.test(line));
  const stats = ["listen test_stats", "  mode http", `  bind 127.0.0.1:${statsPort}`, "  stats enable", "  stats uri /"];
  return [...general, `  bind 127.0.0.1:${port}`, ...servers.map((server, i) => `  server node${i} ${server}`), ...stats, ""].join("\n");
}

/** Commits, pushes and clones until `isOver`. Returns what failed. */
async function useGit(url: string, dir: string, branch: string, isOver: () => boolean): Promise<{ count: number; failures: string[] }> {
  const failures: string[] = [];
  let count = 0;
  const run = async (...args: string[]) => {
    const { code, stderr } = await runGit(args);
    if (code !== 0) failures.push(`${args.join(" ")}: ${stderr}`);
    count++;
  };
  await git("init", "--quiet", `--initial-branch=${branch}`, dir);
  while (!isOver()) {
    await git("-C", dir, "commit", "--quiet", "--allow-empty", "--message", `commit ${count}`);
    await run("-C", dir, "push", "--quiet", url, branch);
    const clone = `${dir}-${count}`;
    await run("clone", "--quiet", "--bare", "--single-branch", "--branch", branch, url, clone);
    const heads = await Promise.all([dir, clone].map((at) => runGit(["-C", at, "rev-parse", branch])));
    if (heads[0]?.stdout !== heads[1]?.stdout) failures.push(`a clone lacks the last push to ${branch}`);
    await delay(random.float() * 2000);
  }
  return { count, failures };
}

test.skipIf(missing !== undefined && !required)(
  `while ${nodes} nodes behind HAProxy restart one after the other, no fetch and no push of stock git fails`,
  async () => {
    await using cluster = new ScratchCluster({ GITALY_ROUTING_HTTP: "relay" });
    for (let i = 1; i <= nodes; i++) await cluster.start(`n${i}`, await reserveListeners());
    await cluster.settled();
    const [first] = cluster.nodes;
    await using home = await PeerHome.open();
    const [port, statsPort] = [await reservePort(), await reservePort()];
    const file = await home.write(
      "haproxy.cfg",
      await configurationFor(
        port,
        statsPort,
        cluster.nodes.map(({ facts }) => facts.http),
      ),
    );
    home.spawn("haproxy", ["-db", "-f", file]);
    await until("HAProxy answers", async () => (await fetch(`http://127.0.0.1:${port}/-/ready`).catch(() => undefined))?.status === 200);
    for (let i = 0; i < 3; i++) await gitaly(["repo", "create", `project-${i}.git`, "--addr", `http://${first?.facts.grpc}`]);
    let restarts = 0;
    const isOver = () => restarts >= nodes;
    const running = Array.from({ length: users }, (_, i) =>
      useGit(`http://127.0.0.1:${port}/project-${i % 3}.git`, join(cluster.root, `user-${i}`), `user-${i}`, isOver),
    );
    for (; restarts < nodes; restarts++) {
      await cluster.restart(restarts);
      // The next node must not go before.
      await until("HAProxy sees all nodes as up", async () => {
        const stats = await (await fetch(`http://127.0.0.1:${statsPort}/;csv`)).text();
        return stats.match(/^[^,]+,node\d+,.*,UP,/gm)?.length === nodes;
      });
    }
    const results = await Promise.all(running);
    expect(results.flatMap(({ failures }) => failures)).toEqual([]);
    expect(Math.min(...results.map(({ count }) => count))).toBeGreaterThan(2);
  },
  600_000,
);
