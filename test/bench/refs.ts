import { zeroOid } from "../../src/refs/index.ts";
import { pushBody, sendPush } from "../support/git/raw-push.ts";
import { git } from "../support/git/stock-git.ts";
import { type Figure, pairwise, timed } from "./figures.ts";
import { fewRefs, type RefsScene, startRefsScene } from "./refs-scene.ts";
import { named as plainlyNamed } from "./storage-scene.ts";

interface Options {
  readonly repositories: number;
  readonly refs: number;
  /** The size of the large push. */
  readonly pushedRefs: number;
  readonly rounds: number;
}

/** Returns the time of one operation on a repository. */
type Measure = (path: string, round: number) => Promise<number>;

/** `glRepository` makes the node hide GitLab's internal refs. */
const named = (relativePath: string) => ({ ...plainlyNamed(relativePath), glRepository: "project-1" });
const main = Buffer.from("main");
const peerName = `${fewRefs} refs`;

/** Operations on repositories of many refs, in turn, beside the same on repositories of few. */
export async function* benchRefs(options: Options): AsyncGenerator<Figure> {
  await using scene = await startRefsScene(options);
  const operations = new Operations(scene);
  const stallOf = (name: string): Figure => limit(`  longest stall, ${name}`, "ms", scene.longestStallMs(), 100);
  const compare = async (name: string, aim: string, measure: Measure, rounds = options.rounds): Promise<Figure> => {
    const on = (kind: string) => (round: number) => measure(`${kind}${round % options.repositories}.git`, round);
    return { name, unit: "ms", ...(await pairwise(rounds, on("many"), on("few"))), peerName, aim };
  };
  const afterWrite =
    (measure: Measure): Measure =>
    async (path, round) => {
      await operations.writeRef(path);
      return await measure(path, round);
    };
  const eachOnce = Math.max(1, options.repositories - 1);

  // Loading the modules at startup does not count.
  scene.longestStallMs();
  yield await compare(`first FindCommit, ${options.refs} refs`, "", operations.findCommit, eachOnce);
  yield await compare("FindCommit", "<= 2", operations.findCommit);
  yield await compare("FindCommit after a write", "<= 2", afterWrite(operations.findCommit));
  yield await compare("push advertisement after a write", "<= 2", afterWrite(operations.pushAdvertisement));
  yield await compare("push of one commit", "<= 2", operations.push);
  yield await compare("fetch of one commit after a push", "", operations.fetch);
  yield await compare("WriteRef", "", operations.writeRef);
  yield await compare("DeleteRefs", "", operations.deleteRef);
  yield await compare("FindCommits after a write", "", afterWrite(operations.findCommits));
  yield await compare("CountCommits after a write", "", afterWrite(operations.countCommits));
  yield stallOf("these");
  yield await compare("v0 fetch advertisement after a write", "", afterWrite(operations.fetchAdvertisement), Math.min(3, eachOnce));
  yield await compare("ListRefs, all", "", operations.listRefs, 1);
  yield stallOf("listings");

  await operations.pushRefs(options.pushedRefs / 10);
  const [peer, ours] = [await operations.pushRefs(options.pushedRefs / 10), await operations.pushRefs(options.pushedRefs)];
  yield { name: `push of ${options.pushedRefs} refs`, unit: "ms", ours, peer, peerName: "a tenth", ratio: ours / peer, aim: "<= 10" };
  yield stallOf("pushes of many refs");
  await operations.optimize();
  yield stallOf("compaction");
  yield limit("peak resident memory", "MB", scene.peakResidentMb(), 600);

  await scene.restart();
  scene.longestStallMs();
  yield await compare("first FindCommit after a restart", "", operations.findCommit, eachOnce);
  yield await compare("first push after a restart", "", operations.push, eachOnce);
  yield stallOf("after a restart");
}

function limit(name: string, unit: string, ours: number, peer: number): Figure {
  return { name, unit, ours, peer, peerName: "limit", ratio: undefined, aim: `<= ${peer} ${unit}` };
}

/** The measured operations. Their times leave out the preparation of the request. */
class Operations {
  readonly #scene: RefsScene;
  readonly #tips = new Map<string, string>();
  #serial = 0;

  constructor(scene: RefsScene) {
    this.#scene = scene;
  }

  readonly findCommit: Measure = (path) =>
    timed(async () => {
      const { commit } = await this.#scene.client.commit.findCommit({ repository: named(path), revision: main });
      if (commit?.id !== this.#tip(path)) throw new Error(`FindCommit returned ${commit?.id}`);
    });

  readonly findCommits: Measure = (path) =>
    drained(this.#scene.client.commit.findCommits({ repository: named(path), revision: main, limit: 20 }));

  readonly countCommits: Measure = (path) =>
    timed(() => this.#scene.client.commit.countCommits({ repository: named(path), revision: main, maxCount: 100 }));

  readonly pushAdvertisement: Measure = (path) => drained(this.#scene.client.smartHttp.infoRefsReceivePack({ repository: named(path) }));

  readonly fetchAdvertisement: Measure = (path) => drained(this.#scene.client.smartHttp.infoRefsUploadPack({ repository: named(path) }));

  readonly listRefs: Measure = (path) =>
    drained(this.#scene.client.ref.listRefs({ repository: named(path), patterns: [Buffer.from("refs/")] }));

  readonly writeRef = (path: string): Promise<number> => {
    const ref = Buffer.from(`refs/pipelines/${this.#serial++}`);
    return timed(() => this.#scene.client.repository.writeRef({ repository: named(path), ref, revision: Buffer.from(this.#tip(path)) }));
  };

  /** Deletes a ref of the oldest table. */
  readonly deleteRef: Measure = (path, round) => {
    const refs = [Buffer.from(`refs/merge-requests/${5 + round}/head`)];
    return timed(() => this.#scene.client.ref.deleteRefs({ repository: named(path), refs }));
  };

  /** Repacks a large repository, and merges its ref tables. */
  async optimize(): Promise<void> {
    const request = { repository: named("many0.git"), strategy: "STRATEGY_EAGER" } as const;
    await this.#scene.client.repository.optimizeRepository(request, { deadlineMs: 600_000 });
  }

  readonly push = async (path: string): Promise<number> => {
    const { source, url } = this.#scene;
    const oldOid = this.#tip(path);
    const newOid = (await git("-C", source, "commit-tree", `${oldOid}^{tree}`, "-p", oldOid, "-m", `${this.#serial++}`)).trim();
    this.#tips.set(path, newOid);
    const body = pushBody(source, [{ ref: "refs/heads/main", oldOid, newOid }]);
    return await timed(() => sendPush(url(path), body));
  };

  /** The `fetch` command of protocol version 2, as git sends it. */
  readonly fetch: Measure = async (path) => {
    const have = this.#tip(path);
    await this.push(path);
    const lines = ["thin-pack", "ofs-delta", "include-tag", `want ${this.#tip(path)}`, `have ${have}`, "done"];
    const packet = (line: string) => `${(line.length + 5).toString(16).padStart(4, "0")}${line}\n`;
    const headers = { "content-type": "application/x-git-upload-pack-request", "git-protocol": "version=2" };
    const body = `${packet("command=fetch")}0001${lines.map(packet).join("")}0000`;
    return await timed(async () => {
      const text = await (await fetch(`${this.#scene.url(path)}/git-upload-pack`, { method: "POST", headers, body })).text();
      if (!text.includes("PACK")) throw new Error(`fetch failed: ${text.slice(0, 300)}`);
    });
  };

  /** Pushes refs at different commits to a large repository. */
  async pushRefs(count: number): Promise<number> {
    const { source, commits, url } = this.#scene;
    const prefix = `refs/merge-requests/${this.#serial++}-`;
    const oldOid = zeroOid("sha1");
    const updates = Array.from({ length: count }, (_, at) => ({ ref: `${prefix}${at}/head`, oldOid, newOid: commits[at] as string }));
    const body = pushBody(source, updates, commits.slice(0, count));
    return await timed(() => sendPush(url("many0.git"), body));
  }

  #tip(path: string): string {
    return this.#tips.get(path) ?? (this.#scene.commits.at(-1) as string);
  }
}

function drained(responses: AsyncIterable<unknown>): Promise<number> {
  return timed(async () => {
    for await (const _response of responses);
  });
}
