import { CodedError } from "../base/index.ts";
import { type ObjectHeaders, objectHeaders } from "../content/index.ts";
import { type GitObject, makePack, type NewObject, type ObjectDraft, type ObjectWish, type ReadingCommand } from "../git/index.ts";
import type { ObjectFormat } from "../refs/index.ts";
import type { PushRefOptions, RepositoryVersion } from "../repository/index.ts";
import { knownTips } from "./known-tips.ts";
import { missingHistory } from "./missing-history.ts";
import { newObjects } from "./new-objects.ts";

/** A commit that was read. */
export interface DraftedCommit {
  readonly oid: string;
  readonly headers: ObjectHeaders;
}

interface DraftedPack extends Pick<PushRefOptions, "known"> {
  readonly others: AsyncIterable<Uint8Array>;
}

const maxReadBytes = 64 * 1024 * 1024;

/** A version of a repository together with new objects, which no ref reaches yet. Disposing removes them. The version stays open. */
export class Draft implements AsyncDisposable {
  readonly base: RepositoryVersion;
  readonly #objects: ObjectDraft;
  /** The content of new commits. */
  readonly #commits = new Map<string, Uint8Array>();
  #hasFetched = false;

  private constructor(base: RepositoryVersion, objects: ObjectDraft) {
    this.base = base;
    this.#objects = objects;
  }

  /** Whether a commit came from another repository. */
  get hasFetched(): boolean {
    return this.#hasFetched;
  }

  get objectFormat(): ObjectFormat {
    return this.base.objectFormat;
  }

  static async begin(base: RepositoryVersion): Promise<Draft> {
    return new Draft(base, await base.createDraft());
  }

  /** A directory for further files, which goes with the objects. Git keeps its index there. */
  get dir(): string {
    return this.#objects.objectDir;
  }

  /** As `RepositoryVersion.output`. The command sees the new objects too, and may make more. */
  output(command: ReadingCommand, signal: AbortSignal): AsyncIterable<Uint8Array> {
    return this.base.output({ ...command, draft: this.#objects }, signal);
  }

  /** Returns the whole output of a command. Errors: `limit_exceeded`, those of `output`. */
  async read(command: ReadingCommand, signal: AbortSignal): Promise<Buffer> {
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    for await (const chunk of this.output(command, signal)) {
      chunks.push(chunk);
      bytes += chunk.length;
      if (bytes > maxReadBytes) throw new CodedError("limit_exceeded", "the object is too large to be read", { maxReadBytes });
    }
    return Buffer.concat(chunks);
  }

  /** Returns the id of the object. */
  async add(object: NewObject): Promise<string> {
    const oid = await this.#objects.add(object);
    if (object.type === "commit") this.#commits.set(oid, object.content);
    return oid;
  }

  /** Undefined if there is no such commit. Errors: those of `RepositoryVersion.readObject`. */
  async readCommit(oid: string, signal: AbortSignal): Promise<DraftedCommit | undefined> {
    if (!/^[0-9a-f]{4,64}$/.test(oid)) return undefined;
    const own = this.#commits.get(oid);
    if (own) return { oid, headers: objectHeaders(own) };
    const found = await (this.#hasFetched ? this : this.base).readObject(oid, { as: "commit" }, signal);
    return found && { oid: found.oid, headers: objectHeaders(found.content) };
  }

  /** Reads an object by its id, whether it is new or not. Errors: those of `read`. */
  async readObject(oid: string, { as }: Pick<ObjectWish, "as">, signal: AbortSignal): Promise<GitObject | undefined> {
    const input = `${oid}${as && as !== "any" ? `^{${as}}` : ""}\n`;
    const answer = await this.read({ command: "cat-file", flags: ["--batch"], input }, signal);
    const [line = "", found, type] = /^([0-9a-f]+) (commit|tree|blob|tag) \d+\n/.exec(answer.toString("latin1", 0, 100)) ?? [];
    const content = answer.subarray(line.length, -1);
    return found === undefined ? undefined : { oid: found, type: type as GitObject["type"], sizeBytes: content.length, content };
  }

  /** Adds a commit of another repository with its history, unless the repository has it. Errors: `git_failed`. */
  async fetch(source: RepositoryVersion, oid: string, signal: AbortSignal): Promise<void> {
    if (await this.base.describeObject(oid, {}, signal)) return;
    await this.addPack(missingHistory(source, this.base, [oid], new Set(), signal), signal);
  }

  /** Adds the objects of a pack, whose deltas may build on those of the repository or the draft. Errors: `git_failed`. */
  async addPack(pack: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void> {
    await this.read({ command: "index-pack", flags: ["--stdin", "--fix-thin"], input: pack }, signal);
    this.#hasFetched = true;
  }

  /** A pack with what the repository lacks of the history of a commit. `parents` are commits below it that the repository or the draft has. */
  async *pack(oid: string, parents: readonly string[], signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
    yield* (await this.toPush(oid, parents, signal)).others;
  }

  /** What `pushRef` needs to take over a commit of the draft. See `pack`. */
  async toPush(oid: string, parents: readonly string[], signal: AbortSignal): Promise<DraftedPack> {
    const few = this.#hasFetched ? undefined : await newObjects(oid, this.#objects);
    if (few) return { others: makePack(few, this.objectFormat), known: "links" };
    const tips = this.#hasFetched ? knownTips(this.base) : parents;
    const input = [oid, ...Array.from(tips, (one) => `^${one}`), ""].join("\n");
    const flags = ["--revs", "--stdout", "--delta-base-offset", "--window=0", "--quiet"];
    // Git's pack may have old objects too. Before 2.44, git tolerates their harmless faults only in the full check.
    return { others: this.output({ command: "pack-objects", flags, input }, signal) };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#objects[Symbol.asyncDispose]();
  }
}
