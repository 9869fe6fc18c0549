import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { type HeldPush, holdPush } from "../../git/held-push.ts";
import { runGit } from "../../git/stock-git.ts";
import { parseRefs, type Refs } from "../model/plain-repository.ts";
import { dateOf, gitIn } from "./source.ts";

/** A command of stock git. In `args`, `URL` stands for the repository. `cwd` is relative to the directory of a side's clients. */
export interface Command {
  readonly cwd: string;
  readonly args: readonly string[];
}

export interface Result {
  readonly code: number;
  /** Stdout. For a push that is the report for each ref. */
  readonly lines: readonly string[];
  /** Shown with a difference, but not compared. */
  readonly stderr: string;
}

const env = { GIT_AUTHOR_DATE: dateOf(10_000), GIT_COMMITTER_DATE: dateOf(10_000) };
const config = ["-c", "gc.auto=0", "-c", "maintenance.auto=false", "-c", "init.templateDir="];

/** One of the two servers that are compared, with its own clients. */
export class Side {
  readonly #url: string;
  readonly #dir: string;

  private constructor(url: string, dir: string) {
    this.#url = url;
    this.#dir = dir;
  }

  static async open(url: string, dir: string): Promise<Side> {
    await mkdir(dir);
    return new Side(url, dir);
  }

  async run({ cwd, args }: Command, url = this.#url): Promise<Result> {
    const all = [...config, ...args.map((arg) => (arg === "URL" ? url : arg))];
    const { code, stdout, stderr } = await runGit(all, { cwd: join(this.#dir, cwd), env });
    return { code, lines: stdout.split("\n").filter((line) => line !== "" && !line.startsWith("To ")), stderr };
  }

  hold(push: Command): Promise<HeldPush<Result>> {
    return holdPush(this.#url, (url) => this.run(push, url));
  }

  /** The server's refs, from the advertisement that a client gets. */
  async refs(): Promise<Refs> {
    const response = await fetch(`${this.#url}/info/refs?service=git-upload-pack`);
    const text = await response.text();
    if (!response.ok) throw new Error(`the refs cannot be listed: ${text}`);
    return parseRefs(text.replace(/\0.*/, "").replace(/^(0000)?[0-9a-f]{4}/gm, ""));
  }

  /** What a bare clone has: HEAD, refs, shallow commits, and the objects that its refs reach, with a mark on the missing ones. */
  async stateOf(clone: string): Promise<Record<string, readonly string[]>> {
    const dir = join(this.#dir, clone);
    const sorted = (text: string) => text.split("\n").sort();
    const file = async (name: string) => sorted(await readFile(join(dir, name), "utf8").catch(() => ""));
    return {
      head: await file("HEAD"),
      shallow: await file("shallow"),
      refs: sorted(await gitIn(dir, ["for-each-ref"])),
      objects: sorted(await gitIn(dir, ["rev-list", "--objects", "--no-object-names", "--all", "--missing=print"])),
    };
  }
}
