import { deepStrictEqual, fail } from "node:assert";
import { appendFile } from "node:fs/promises";
import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { tempDir } from "../../base/temp-dir.ts";
import { startHttpBackend } from "../../git/http-backend.ts";
import { Dice } from "../dice.ts";
import { Commands } from "./commands.ts";
import { type Command, type Result, Side } from "./side.ts";
import { gitIn, type ObjectFormat, writeSource } from "./source.ts";

/** What a node offers by default. */
const peerConfig = `[uploadpack]
allowFilter = true
allowAnySHA1InWant = true
[receive]
advertisePushOptions = true
autogc = false
`;

/** A node says why an update failed where git does not, so only these reasons of a server are compared. */
const comparedReasons = /shallow update not allowed/;

function comparable({ code, lines }: Result) {
  const withoutReason = (line: string) => (comparedReasons.test(line) ? line : line.replace(/(\[remote rejected\]) .*/, "$1"));
  return { code, lines: lines.map(withoutReason).sort() };
}

const textOf = ({ cwd, args }: Command) => `git -C ${cwd} ${args.join(" ")}`;
const shown = ({ code, lines, stderr }: Result) => [`exit code ${code}`, ...lines, stderr].join("\n");

function ordersOf<T>(items: readonly T[]): T[][] {
  return items.length < 2 ? [[...items]] : items.flatMap((item, at) => ordersOf(items.toSpliced(at, 1)).map((rest) => [item, ...rest]));
}

/** Gives the same commands to a node and to `git http-backend`, and throws at the first difference. */
class Comparison {
  readonly log: string[] = [];
  readonly #node: Side;
  readonly #peer: Side;
  readonly #peerDir: string;
  readonly #commands: Commands;

  constructor(node: Side, peer: Side, peerDir: string, commands: Commands) {
    this.#node = node;
    this.#peer = peer;
    this.#peerDir = peerDir;
    this.#commands = commands;
  }

  async run(command: Command): Promise<Result> {
    const [ours, theirs] = await Promise.all([this.#node.run(command), this.#peer.run(command)]);
    this.log.push(textOf(command), ...(command.args.includes("push") ? ours.lines : []), `exit code ${ours.code}`);
    if (!isDeepStrictEqual(comparable(ours), comparable(theirs))) fail(`the node:\n${shown(ours)}\nthe peer:\n${shown(theirs)}`);
    return ours;
  }

  async push(command: Command): Promise<void> {
    await this.run(command);
    await this.#compareRefs();
  }

  /** Resolves with whether the command succeeded. */
  async fetch(command: Command, clone: string): Promise<boolean> {
    if ((await this.run(command)).code !== 0) return false;
    deepStrictEqual(await this.#node.stateOf(clone), await this.#peer.stateOf(clone));
    return true;
  }

  /** All clients see the same refs, and then the node gets all requests at once. */
  async round(groups: readonly (readonly Command[])[]): Promise<void> {
    const pushes = groups.flat();
    const held = await Promise.all(pushes.map((push) => this.#node.hold(push)));
    const results = await Promise.all(held.map((push) => push.release()));
    const ours = new Map(pushes.map((push, at) => [push, results[at] as Result]));
    for (const [push, { lines }] of ours) this.log.push(`at once: ${textOf(push)}`, ...lines);
    for (const group of groups) await this.#findOrder(group, ours);
    await this.#compareRefs();
  }

  /** Leaves the peer as after a serial order of `group` that gives the node's results. */
  async #findOrder(group: readonly Command[], ours: ReadonlyMap<Command, Result>): Promise<void> {
    const resultOf = (push: Command) => ours.get(push) as Result;
    const before = await this.#peer.refs();
    const tried: string[] = [];
    for (const order of ordersOf(group.toSorted((a, b) => resultOf(a).code - resultOf(b).code))) {
      const theirs: Result[] = [];
      for (const push of await Promise.all(order.map((one) => this.#peer.hold(one)))) theirs.push(await push.release());
      if (isDeepStrictEqual(order.map(resultOf).map(comparable), theirs.map(comparable))) return;
      tried.push(`the peer:\n${theirs.map(shown).join("")}`);
      // In two transactions, because the names may conflict.
      const added = [...(await this.#peer.refs()).keys()].filter((name) => !before.has(name));
      await gitIn(this.#peerDir, ["update-ref", "--stdin"], added.map((name) => `delete ${name}\n`).join(""));
      await gitIn(this.#peerDir, ["update-ref", "--stdin"], [...before].map(([name, oid]) => `update ${name} ${oid}\n`).join(""));
    }
    fail(`no serial order gives the results of the node:\n${group.map(resultOf).map(shown).join("")}\n${tried.join("\n")}`);
  }

  async #compareRefs(): Promise<void> {
    const [ours, theirs] = await Promise.all([this.#node.refs(), this.#peer.refs()]);
    deepStrictEqual(ours, theirs);
    this.#commands.refs = theirs;
  }
}

/**
 * Runs the commands of a seed. `create` makes an empty repository on the node and returns its URL. Resolves with the commands and their
 * results. Who wins a race is not seeded, so a replay may take another course.
 */
export async function compareWithHttpBackend(
  seed: number,
  rounds: number,
  create: (format: ObjectFormat) => Promise<string>,
): Promise<string> {
  const dice = new Dice(seed);
  const format = seed % 4 === 0 ? "sha256" : "sha1";
  await using root = await tempDir();
  await using backend = await startHttpBackend(root.path);
  const peerDir = join(root.path, "peer.git");
  await gitIn(root.path, ["init", "--quiet", "--bare", "--template=", "--initial-branch=main", `--object-format=${format}`, peerDir]);
  await appendFile(join(peerDir, "config"), peerConfig);
  const source = await writeSource(join(root.path, "source"), format, 30 * rounds, dice);
  const commands = new Commands(dice, source);
  const node = await Side.open(await create(format), join(root.path, "node-clients"));
  const both = new Comparison(node, await Side.open(`${backend.url}/peer.git`, join(root.path, "peer-clients")), peerDir, commands);

  const commitAndPush = async (clone: string, target?: string) => {
    const { code, lines } = await both.run({ cwd: clone, args: ["commit-tree", "-m", clone, "-p", "HEAD", "HEAD^{tree}"] });
    if (code === 0) await both.push(commands.pushFrom(clone, lines.join(""), target));
  };
  try {
    await both.push(commands.firstPush());
    await both.run({ cwd: ".", args: ["clone", "--bare", "--depth=1", "--branch=foreign", `file://${source.dir}`, "foreign"] });
    await commitAndPush("foreign", "refs/heads/p/a");
    const clones: string[] = [];
    for (let round = 0; round < rounds; round++) {
      await both.round(commands.round());
      for (let i = 0; i < 3; i++) await both.push(commands.push());
      const name = `clone${round}`;
      if (await both.fetch(commands.clone(name), name)) {
        clones.push(name);
        await commitAndPush(name);
      }
      for (const clone of clones.length > 0 ? [dice.pick(clones), dice.pick(clones), dice.pick(clones)] : []) {
        await both.fetch(commands.fetch(clone), clone);
        if (dice.oneIn(3)) await both.run(commands.query(clone));
      }
    }
    await both.fetch({ cwd: ".", args: ["-c", "transfer.fsckObjects=true", "clone", "--mirror", "URL", "last"] }, "last");
  } catch (cause) {
    throw new Error(`the servers differ after:\n${both.log.slice(-60).join("\n")}\n\n${(cause as Error).message}`, { cause });
  }
  return both.log.join("\n");
}
