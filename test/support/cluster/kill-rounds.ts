import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { simRandom } from "../base/sim-random.ts";
import { tempDir } from "../base/temp-dir.ts";
import { processesMentioning } from "../git/git-fixture-processes.ts";
import { TempRepo } from "../git/temp-repo.ts";
import { openBundler } from "../project/program-bundler.ts";

/** What became of the pushes that were interrupted. */
export interface KillReport {
  /** Kills that hit a process of this kind. */
  readonly killed: { node: number; "git child": number; nothing: number };
  /** Interrupted pushes whose client heard that they succeeded all the same. */
  succeeded: number;
}

const path = "r.git";

/**
 * Pushes again and again and kills the node or one of its git children with SIGKILL at a random moment of each push. Throws, with the round
 * and the seed, where the repository is not sound afterwards, a lock is left, an atomic push moved only some refs, or the next push fails.
 */
export async function runKillRounds({ rounds, seed }: { readonly rounds: number; readonly seed: number }): Promise<KillReport> {
  const random = simRandom(seed);
  const report: KillReport = { killed: { node: 0, "git child": 0, nothing: 0 }, succeeded: 0 };
  await using dir = await tempDir();
  await using work = await TempRepo.create();
  const gitDir = join(dir.path, "storage", path);
  execFileSync("git", ["init", "-q", "--bare", gitDir]);
  const journalDir = join(dir.path, "storage", "+gitaly", "ref-updates");
  await using bundler = await openBundler(new URL("../repository/standalone-node.main.ts", import.meta.url));
  await using node = new NodeProcess(await bundler.bundle(), dir.path);
  await node.start();
  let spanMs = 300;
  // A push may end before its git child is found. Extra rounds make up for those misses.
  const lacksChildKills = (round: number) => report.killed["git child"] <= rounds / 10 && round < 5 * rounds;
  for (let round = 0; round < rounds || lacksChildKills(round); round++) {
    const failed = (problem: string) => new Error(`round ${round} of seed ${seed}: ${problem}`);
    const atomic = random.int(2) === 0;
    const tip = await work.commit("a.txt", `${round}\n`);
    const refs = [`+${tip}:refs/heads/main`, `+${tip}:refs/heads/b${round}`, ...(round > 1 ? [`:refs/heads/b${round - 2}`] : [])];
    const push = () => work.tryGit("push", ...(atomic ? ["--atomic"] : []), `${node.url}/${path}`, ...refs);
    const startedMs = Date.now();
    const pushing = push();
    // Half of the kills fall into the moments in which git moves refs.
    const moving = random.int(2) === 0 && (await catchMoment(() => readdirSync(journalDir).length > 0, 10 * spanMs));
    await new Promise((resolve) => setTimeout(resolve, random.float() * (moving ? 30 : spanMs)));
    const hit = round < rounds && round % 2 === 0 ? await node.kill() : await killChild(dir.path, random.int(1000), pushing);
    report.killed[hit]++;
    const result = await pushing;
    if (hit === "nothing") spanMs = Math.max(50, (spanMs + Date.now() - startedMs) / 2);
    if (result.code === 0) report.succeeded++;
    if (hit === "node") await node.start();
    const moved = await movedRefs(gitDir, tip, round);
    if (result.code === 0 && !moved.every(Boolean)) throw failed(`a push that succeeded is not there: ${result.stderr}`);
    if (atomic && moved.some(Boolean) && !moved.every(Boolean)) throw failed(`an atomic push moved some refs: ${moved.join()}`);
    const locks = (readdirSync(gitDir, { recursive: true }) as string[]).filter((name) => /\.lock$|packed-refs\.new$/.test(name));
    if (locks.length > 0) throw failed(`locks are left: ${locks.join()}`);
    execFileSync("git", ["-C", gitDir, "fsck", "--strict", "--no-dangling"], { stdio: "pipe" });
    const next = await push();
    if (next.code !== 0) throw failed(`the next push fails: ${next.stderr}`);
    if (!(await movedRefs(gitDir, tip, round)).every(Boolean)) throw failed("the next push did not move the refs");
  }
  return report;
}

/** Looks for a state that may last only a millisecond, or never come. Returns whether it came within `limitMs`. */
async function catchMoment(condition: () => boolean, limitMs: number): Promise<boolean> {
  const endMs = performance.now() + limitMs;
  while (!condition()) {
    if (performance.now() > endMs) return false;
    await new Promise((resolve) => setTimeout(resolve, 1));
  }
  return true;
}

/** For each ref of a round's push, whether it has its new value. */
async function movedRefs(gitDir: string, tip: string, round: number): Promise<boolean[]> {
  const text = execFileSync("git", ["-C", gitDir, "for-each-ref", "--format=%(refname) %(objectname)"], { encoding: "utf8" });
  const lines = text.split("\n");
  const moved = [lines.includes(`refs/heads/main ${tip}`), lines.includes(`refs/heads/b${round} ${tip}`)];
  return round > 1 ? [...moved, !text.includes(`refs/heads/b${round - 2} `)] : moved;
}

/** Kills one of the git processes that work in the storage, as soon as there is one and before the push ends. */
async function killChild(dir: string, choice: number, pushing: Promise<unknown>): Promise<"git child" | "nothing"> {
  let ended = false;
  void pushing.then(() => {
    ended = true;
  });
  let children: string[] = [];
  await catchMoment(() => {
    children = processesMentioning(join(dir, "storage")).filter((line) => / (index-pack|rev-list|update-ref) /.test(line));
    return ended || children.length > 0;
  }, 60_000);
  const chosen = children[choice % Math.max(1, children.length)];
  if (chosen === undefined) return "nothing";
  try {
    process.kill(Number.parseInt(chosen, 10), "SIGKILL");
    return "git child";
  } catch {
    return "nothing";
  }
}

/** A node that can be killed and started again. */
class NodeProcess implements AsyncDisposable {
  url = "";
  readonly #program: string;
  readonly #dir: string;
  #process: ChildProcess | undefined;

  constructor(program: string, dir: string) {
    this.#program = program;
    this.#dir = dir;
  }

  async start(): Promise<void> {
    this.#process = spawn(process.execPath, [this.#program, this.#dir], { stdio: ["ignore", "pipe", "inherit"] });
    const [line] = (await once(this.#process.stdout as NonNullable<ChildProcess["stdout"]>, "data")) as [Buffer];
    this.url = line.toString().trim();
  }

  async kill(): Promise<"node"> {
    const ended = this.#process && once(this.#process, "exit");
    this.#process?.kill("SIGKILL");
    await ended;
    return "node";
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill();
  }
}
