import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { git } from "../support/git/stock-git.ts";
import { type Figure, median, pairwise, timed } from "./figures.ts";
import { ManyFiles } from "./many-files.ts";

const author = { name: "Ada", email: "ada@example.com" };

/** What people do with the JSON API in a repository of many files, beside the same with stock git. */
export async function* benchApi(options: { directories: number; rounds: number; reads: number; changes: number }): AsyncGenerator<Figure> {
  await using scene = await ManyFiles.start(options.directories);
  const api = `${scene.url}/-/api`;
  const post = async (address: string, body: object) => {
    const answer = await fetch(api + address, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(body),
    });
    const text = await answer.text();
    if (answer.status !== 201) throw new Error(`${address} answered ${answer.status}: ${text.slice(0, 500)}`);
  };

  let made = 0;
  const commit = async () => {
    const changes = scene.newFiles(`new${made++}`).map((file) => ({ action: "write", ...file }));
    return await timed(() => post("/commits", { branch: "main", message: "More", author, changes }));
  };
  const times: number[] = [];
  for (let i = 0; i < 10 * options.rounds; i++) times.push(await commit());
  const commits = await pairwise(options.rounds, commit, () => scene.commitByClone(scene.newFiles(`new${made++}`)));
  yield { name: "commit of 100 files", unit: "ms", peerName: "shallow clone, commit, push", aim: "<= 50 ms, ratio <= 0.1", ...commits };
  const inRow = median(times);
  yield {
    name: "  one after the other",
    unit: "ms",
    ours: inRow,
    peer: commits.peer,
    peerName: "the same",
    ratio: inRow / commits.peer,
    aim: "<= 50 ms",
  };

  let next = 0;
  const paths = {
    "read of one file, on the server": () => "d0/f1",
    "  another file each time": () => `d${++next % options.directories}/f${Math.floor(next / options.directories) % 100}`,
  };
  for (const [name, path] of Object.entries(paths)) {
    yield { name, unit: "ms", peerName: "git cat-file", aim: "<= 1 ms", ...(await reads(scene, path, options.reads)) };
  }

  await makeBranches(scene, options);
  const merges = await pairwise(
    options.rounds,
    (round) => timed(() => post("/merges", { branch: `left${round}`, source: `right${round}`, author })),
    (round) => timed(() => git("-C", scene.source, "merge-tree", "--write-tree", `left${round}`, `right${round}`)),
  );
  yield { name: `merge of ${options.changes} changed files`, unit: "ms", peerName: "git merge-tree", aim: "ratio <= 1.2", ...merges };
}

/** The mean time that the node counts for a read, and the median time of stock git. */
async function reads(
  { url, http, source }: ManyFiles,
  path: () => string,
  count: number,
): Promise<Pick<Figure, "ours" | "peer" | "ratio">> {
  const read = async () => await (await fetch(`${url}/-/api/raw/main/${path()}`)).arrayBuffer();
  const counted = async () => {
    const metrics = await (await fetch(`http://${http}/metrics`)).text();
    const value = (name: string) =>
      Number(new RegExp(`^gitaly_cluster_http_request_seconds_${name}\\{route="web"\\} (.*)$`, "m").exec(metrics)?.[1]);
    return { sum: value("sum"), count: value("count") };
  };
  for (let i = 0; i < count; i++) await read();
  const before = await counted();
  for (let i = 0; i < count; i++) await read();
  const after = await counted();
  const ours = ((after.sum - before.sum) / (after.count - before.count)) * 1000;
  const times: number[] = [];
  for (let i = 0; i < 20; i++) times.push(await timed(() => git("-C", source, "cat-file", "blob", "main:d0/f1")));
  const peer = median(times);
  return { ours, peer, ratio: ours / peer };
}

/** Makes two branches for each round. Each changes as many files, and no file is changed by both. */
async function makeBranches(
  { source, url }: ManyFiles,
  { directories, rounds, changes }: { directories: number; rounds: number; changes: number },
) {
  const branches: string[] = [];
  for (let round = 0; round <= rounds; round++) {
    for (const [side, name] of [`left${round}`, `right${round}`].entries()) {
      await git("-C", source, "checkout", "--quiet", "-b", name, "main");
      for (let at = 0; at < changes; at++) {
        const file = 2 * Math.floor(at / directories) + side;
        writeFileSync(join(source, `d${at % directories}/f${file}`), `${name} ${at}\n`);
      }
      await git("-C", source, "commit", "--quiet", "-a", "-m", name);
      branches.push(name);
    }
  }
  await git("-C", source, "push", "--quiet", url, ...branches);
  // Both sides read packs.
  await git("-C", source, "gc", "--quiet");
}
