import { existsSync } from "node:fs";
import { join } from "node:path";
import { CodedError, readWholeBody } from "../../base/index.ts";
import {
  type GitObject,
  makePack,
  type NewObject,
  type ObjectDraft,
  parseTree,
  type ReadCommand,
  type ReadObjectOptions,
} from "../../git/index.ts";
import type { ObjectFormat } from "../../refs/index.ts";
import type { PushRefOptions, RepositoryVersion } from "../../repository/index.ts";
import { type ObjectHeaders, objectHeaders } from "../read/index.ts";
import { knownTips, missingHistory } from "./missing-history.ts";

/** Above either limit, git packs the objects, which takes no memory in this process. */
const maxObjects = 4096;
const maxBytes = 8 * 1024 * 1024;

/** A parsed commit. */
export interface DraftedCommit {
  readonly oid: string;
  readonly headers: ObjectHeaders;
}

interface DraftedPack extends Pick<PushRefOptions, "known"> {
  readonly others: AsyncIterable<Uint8Array>;
}

const maxReadBytes = 64 * 1024 * 1024;

/** A repository version plus new objects that no ref reaches yet. Disposing removes the objects and leaves the version open. */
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

  /** Whether objects were fetched from another repository. */
  get hasFetched(): boolean {
    return this.#hasFetched;
  }

  get objectFormat(): ObjectFormat {
    return this.base.objectFormat;
  }

  static async begin(base: RepositoryVersion): Promise<Draft> {
    return new Draft(base, await base.createDraft());
  }

  /** A scratch directory that is removed with the objects. Git keeps its index there. */
  get dir(): string {
    return this.#objects.objectDir;
  }

  /** Like `RepositoryVersion.output`. The command also sees the new objects, and may write more. */
  output(command: ReadCommand, signal: AbortSignal): AsyncIterable<Uint8Array> {
    return this.base.output({ ...command, draft: this.#objects }, signal);
  }

  /** Returns the whole output of a command. Errors: `limit_exceeded`, those of `output`. */
  async read(command: ReadCommand, signal: AbortSignal): Promise<Buffer> {
    const tooLarge = () => new CodedError("limit_exceeded", "the object is too large to be read", { maxReadBytes });
    return await readWholeBody(this.output(command, signal), maxReadBytes, tooLarge);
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
  async readObject(oid: string, { as }: Pick<ReadObjectOptions, "as">, signal: AbortSignal): Promise<GitObject | undefined> {
    const input = `${oid}${as && as !== "any" ? `^{${as}}` : ""}\n`;
    const output = await this.read({ command: "cat-file", flags: ["--batch"], input }, signal);
    const [line = "", found, type] = /^([0-9a-f]+) (commit|tree|blob|tag) \d+\n/.exec(output.toString("latin1", 0, 100)) ?? [];
    const content = output.subarray(line.length, -1);
    return found === undefined ? undefined : { oid: found, type: type as GitObject["type"], sizeBytes: content.length, content };
  }

  /** Like `readObject` for an object that exists. Starts no process if the repository has it. */
  async readExisting(oid: string, options: Pick<ReadObjectOptions, "as">, signal: AbortSignal): Promise<GitObject | undefined> {
    const mayBeNew = this.#hasFetched || existsSync(join(this.dir, oid.slice(0, 2), oid.slice(2)));
    return await (mayBeNew ? this : this.base).readObject(oid, options, signal);
  }

  /** Adds a commit of another repository with its history, unless the repository has it. Errors: `git_failed`. */
  async fetch(source: RepositoryVersion, oid: string, signal: AbortSignal): Promise<void> {
    if (await this.base.describeObject(oid, {}, signal)) return;
    await this.addPack(missingHistory(source, this.base, [oid], new Set(), signal), signal);
  }

  /** Adds the objects of a pack, which may be thin against the repository or the draft. Errors: `git_failed`. */
  async addPack(pack: AsyncIterable<Uint8Array>, signal: AbortSignal): Promise<void> {
    await this.read({ command: "index-pack", flags: ["--stdin", "--fix-thin"], input: pack }, signal);
    this.#hasFetched = true;
  }

  /** A pack with the part of a commit's history that the repository lacks. `parents` are ancestors that the repository or the draft has. */
  async *pack(oid: string, parents: readonly string[], signal: AbortSignal): AsyncGenerator<Uint8Array, void, undefined> {
    yield* (await this.toPush(oid, parents, signal)).others;
  }

  /** The pack and options with which `pushRef` pushes a commit of the draft. See `pack`. */
  async toPush(oid: string, parents: readonly string[], signal: AbortSignal): Promise<DraftedPack> {
    const objects = this.#hasFetched ? undefined : await newObjects(oid, this.#objects);
    if (objects) return { others: makePack(objects, this.objectFormat), known: "links" };
    const tips = this.#hasFetched ? knownTips(this.base) : parents;
    const input = [oid, ...Array.from(tips, (one) => `^${one}`), ""].join("\n");
    const flags = ["--revs", "--stdout", "--delta-base-offset", "--window=0", "--quiet"];
    // Git's pack may also contain existing objects. Before 2.44, git tolerates their harmless fsck findings only in the full check.
    return { others: this.output({ command: "pack-objects", flags, input }, signal) };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#objects[Symbol.asyncDispose]();
  }
}

/** The draft's objects that are reachable from `from` through draft objects only. Undefined if the draft exceeds the limits. */
async function newObjects(from: string, draft: ObjectDraft): Promise<readonly NewObject[] | undefined> {
  const remaining = await draft.readAll({ maxObjects, maxBytes });
  if (!remaining) return undefined;
  const found: NewObject[] = [];
  const visit = (oid: string) => {
    const object = remaining.get(oid);
    if (object) found.push(object);
    remaining.delete(oid);
  };
  visit(from);
  // `found` grows during the loop. Once it has all objects, the deepest trees need not be parsed.
  for (const object of found) {
    if (remaining.size === 0) break;
    for (const link of linksOf(object, from.length)) visit(link);
  }
  return found;
}

/** The ids that an object references. */
function linksOf({ type, content }: NewObject, oidLength: number): readonly string[] {
  if (type === "tree") return Array.from(parseTree(content, oidLength), ({ oid }) => oid);
  if (type !== "commit") return [];
  const [headers = ""] = Buffer.from(content).toString("latin1").split("\n\n", 1);
  return Array.from(headers.matchAll(/^(?:tree|parent) ([0-9a-f]+)$/gm), ([, oid = ""]) => oid);
}
