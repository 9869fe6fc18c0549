import { join } from "node:path";
import { type ByteString, lfsPointerCutoffBytes } from "../../../base/index.ts";
import { toSourceError } from "./remedy.ts";
import { type GitDeps, type GitRun, gitOutput, runGit } from "./run-git.ts";

/** A blob with its content, and the path at which it was first seen. */
interface SmallBlob {
  readonly oid: string;
  readonly path: ByteString;
  readonly content: Buffer;
}

const blobsPerRead = 20_000;

/**
 * The objects of one source. Git reads them through an empty git directory of ours, so that nothing in the source's own configuration, which
 * may belong to somebody else, can make git run a program or fetch.
 */
export class SourceObjects {
  readonly #env: Readonly<Record<string, string>>;
  readonly #git: GitDeps;

  constructor(options: { readonly gitDir: string; readonly emptyGitDir: string }, git: GitDeps) {
    this.#env = { GIT_DIR: options.emptyGitDir, GIT_OBJECT_DIRECTORY: join(options.gitDir, "objects") };
    this.#git = git;
  }

  /** Those of `oids` that the source has. */
  async known(oids: readonly string[], signal: AbortSignal): Promise<ReadonlySet<string>> {
    if (oids.length === 0) return new Set();
    const text = await this.#output(["cat-file", "--batch-check=%(objectname)"], lines(oids), signal);
    return new Set(text.split("\n").filter((line) => line !== "" && !line.includes(" ")));
  }

  /** Whether `oldOid` is reachable from `newOid`. */
  async isFastForward(oldOid: string, newOid: string, signal: AbortSignal): Promise<boolean> {
    const args = ["rev-list", "--max-count=1", oldOid, `^${newOid}`];
    return (await this.#output(args, "", signal)) === "";
  }

  /** A pack of the objects reachable from `wants` but not from `haves`. */
  pack(wants: readonly string[], haves: Iterable<string>, signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
    const args = ["pack-objects", "--revs", "--stdout", "--thin", "--delta-base-offset", "--quiet"];
    return this.#stream(args, revisionLines(wants, haves), signal);
  }

  /** The blobs reachable from `wants` but not from `haves` that are small enough to be LFS pointers. */
  async *smallBlobs(wants: readonly string[], haves: Iterable<string>, signal: AbortSignal): AsyncGenerator<SmallBlob> {
    if (wants.length === 0) return;
    const filters = ["--filter=object:type=blob", `--filter=blob:limit=${lfsPointerCutoffBytes}`, "--filter-provided-objects"];
    let listed: ByteString[] = [];
    let partial = "";
    for await (const chunk of this.#stream(["rev-list", "--objects", "--stdin", ...filters], revisionLines(wants, haves), signal)) {
      const found = (partial + chunk.toString("latin1")).split("\n");
      partial = found.pop() ?? "";
      listed.push(...found);
      if (listed.length < blobsPerRead) continue;
      yield* this.#readBlobs(listed, signal);
      listed = [];
    }
    yield* this.#readBlobs(listed, signal);
  }

  /** `listed` are lines of rev-list: an object id and a path. */
  async *#readBlobs(listed: readonly ByteString[], signal: AbortSignal): AsyncGenerator<SmallBlob> {
    if (listed.length === 0) return;
    const text = await this.#output(["cat-file", "--batch=%(objectsize) %(objectname) %(rest)", "--buffer"], lines(listed), signal);
    const header = /(\d+) ([0-9a-f]+) ([^\n]*)\n/y;
    for (let found = header.exec(text); found; found = header.exec(text)) {
      const [, size, oid = "", path = ""] = found;
      const end = header.lastIndex + Number(size);
      yield { oid, path, content: Buffer.from(text.slice(header.lastIndex, end), "latin1") };
      header.lastIndex = end + 1;
    }
  }

  async *#stream(args: readonly string[], input: string, signal: AbortSignal): AsyncGenerator<Buffer, void, undefined> {
    try {
      yield* runGit(this.#run(args, input), this.#git, signal);
    } catch (error) {
      throw toSourceError(error);
    }
  }

  #output(args: readonly string[], input: string, signal: AbortSignal): Promise<string> {
    return gitOutput(this.#run(args, input), this.#git, signal).catch((error: unknown) => {
      throw toSourceError(error);
    });
  }

  #run(args: readonly string[], input: string): GitRun {
    return { args, input, environment: "sealed", env: this.#env };
  }
}

function revisionLines(wants: readonly string[], haves: Iterable<string>): string {
  return lines([...wants, ...Array.from(haves, (oid) => `^${oid}`)]);
}

function lines(items: readonly string[]): string {
  return items.map((item) => `${item}\n`).join("");
}
