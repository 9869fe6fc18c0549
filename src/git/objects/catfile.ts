import { LRUCache } from "lru-cache";
import { abortable, CodedError } from "../../base/index.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { type GitChild, gitFailed, type ProcessGate } from "../processes/process-gate.ts";

/** An object without its content. */
export interface ObjectInfo {
  readonly oid: string;
  readonly type: "commit" | "tree" | "blob" | "tag";
  readonly sizeBytes: number;
}

export interface GitObject extends ObjectInfo {
  readonly content: Uint8Array;
}

interface PendingRequest {
  readonly withContent: boolean;
  /** The content of larger objects is discarded, and the result is undefined. */
  readonly maxBytes: number;
  /** Git echoes a name that it does not find. */
  readonly nameBytes: number;
  readonly resolve: (object: GitObject | ObjectInfo | undefined) => void;
  readonly reject: (error: unknown) => void;
}

const maxHeaderBytes = 1024;
/** An object id with suffixes for parents and peeling, and a path. Git cannot mistake it for a ref, an option or a second line. */
const safeName = /^[0-9a-f]{4,64}(?:\^[0-9]*|~[0-9]*|\^\{[a-z]*\})*(?::[^\n\0]*)?$/;

/** `smallContents` leaves out larger objects. */
const maxSmallBytes = 64 * 1024;
/** Larger objects are not cached. */
const maxCachedBytes = 128 * 1024;

/** One `git cat-file --batch-command` process. Requests may be pipelined: git responds in order. */
export class Catfile implements AsyncDisposable {
  /**
   * Recently read small objects, by the requested name. Objects are immutable, and git too keeps reading open packs after their files are
   * deleted.
   */
  readonly #objectCache = new LRUCache<string, GitObject>({
    maxSize: 2 * 1024 * 1024,
    sizeCalculation: ({ content }) => 512 + content.length,
  });
  /** Types and sizes of recently looked-up objects. */
  readonly #infoCache = new LRUCache<string, ObjectInfo>({ maxSize: 512 * 1024, sizeCalculation: (_info, name) => 256 + name.length });
  readonly #child: GitChild;
  readonly #waiting: PendingRequest[] = [];
  readonly #reading: Promise<void>;
  #unsent = "";
  #chunks: Buffer[] = [];
  /** The offset of the next response in the first chunk. */
  #offset = 0;
  #bufferedBytes = 0;
  /** The length of the next response, once its header was read. */
  #neededBytes = 0;
  /** Bytes still to skip of an object whose content is discarded. */
  #skipBytes = 0;
  #ended = false;

  private constructor(child: GitChild) {
    this.#child = child;
    this.#reading = this.#read();
  }

  /** Errors: those of the gate. */
  static async start(
    gate: ProcessGate,
    directories: GitDirectories,
    signal: AbortSignal,
    options: { readonly longLived?: boolean } = {},
  ): Promise<Catfile> {
    return new Catfile(await gate.start({ command: "cat-file", flags: ["--batch-command", "--buffer"], directories, ...options }, signal));
  }

  /** False once the child has ended or sent a malformed response. */
  get usable(): boolean {
    return !this.#ended;
  }

  /** The number of requests without a response. */
  get pending(): number {
    return this.#waiting.length;
  }

  /** Undefined if `name` names no object, or more than one. Errors: `git_failed`. */
  async info(name: string, signal: AbortSignal): Promise<ObjectInfo | undefined> {
    return (await this.#request("info", [name], signal))[0];
  }

  /** Like `info`, for many names in one round trip. */
  async infos(names: readonly string[], signal: AbortSignal): Promise<readonly (ObjectInfo | undefined)[]> {
    return await this.#request("info", names, signal);
  }

  /** Like `info`, for a name that begins with a full object id. The result is cached, so the object may have been pruned since. */
  async cachedInfo(name: string, signal: AbortSignal): Promise<ObjectInfo | undefined> {
    const known = this.#infoCache.get(name);
    if (known) return known;
    const info = await this.info(name, signal);
    // Callers often read the object next, by its id.
    if (info) this.#infoCache.set(name, info).set(info.oid, info);
    return info;
  }

  /** The object with its content. Call `info` first to find out whether it fits into memory. */
  async contents(oid: string, signal: AbortSignal): Promise<GitObject | undefined> {
    return (await this.#request("contents", [oid], signal))[0] as GitObject | undefined;
  }

  /** Reads many commits, trees or tags at once, most of which are small. Undefined for missing objects and for large ones. */
  async smallContents(names: readonly string[], signal: AbortSignal): Promise<readonly (GitObject | undefined)[]> {
    return (await this.#request("contents", names, signal, maxSmallBytes)) as readonly (GitObject | undefined)[];
  }

  /** The object that was read under `name` before, if it is still cached. */
  cached(name: string): GitObject | undefined {
    return this.#objectCache.get(name);
  }

  /** Caches an object if it is small. `name` begins with a full object id, so that it can never mean another object. */
  cache(name: string, object: GitObject): void {
    if (object.content.length <= maxCachedBytes) this.#objectCache.set(name, object);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#child[Symbol.asyncDispose]();
    await this.#reading;
  }

  async #request(
    verb: "info" | "contents",
    names: readonly string[],
    signal: AbortSignal,
    maxBytes = Number.POSITIVE_INFINITY,
  ): Promise<readonly (GitObject | ObjectInfo | undefined)[]> {
    signal.throwIfAborted();
    if (names.length === 0) return [];
    for (const name of names) if (!safeName.test(name)) throw new CodedError("internal", "not an object name", { name });
    if (this.#ended) throw new CodedError("git_failed", "cat-file is gone");
    const responses: (GitObject | ObjectInfo | undefined)[] = [];
    const complete = new Promise<typeof responses>((resolve, reject) => {
      const withContent = verb === "contents";
      const take = (object: GitObject | ObjectInfo | undefined) => {
        if (responses.push(object) === names.length) resolve(responses);
      };
      for (const name of names) this.#waiting.push({ withContent, maxBytes, nameBytes: name.length, resolve: take, reject });
    });
    for (const name of names) this.#send(`${verb} ${name}\n`);
    // The responses are read even if the caller is cancelled, because later ones follow them.
    return await abortable(complete, signal);
  }

  /** Batches the requests of one tick. */
  #send(request: string): void {
    if (this.#unsent === "") {
      process.nextTick(() => {
        // On "flush", git processes the buffered requests and writes all responses together.
        this.#child.stdin.write(`${this.#unsent}flush\n`, "latin1");
        this.#unsent = "";
      });
    }
    this.#unsent += request;
  }

  async #read(): Promise<void> {
    try {
      for await (const chunk of this.#child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
        this.#add(chunk);
        while (this.#takeResponse());
      }
    } catch {
      // A broken stream has ended too.
    }
    this.#ended = true;
    void this.#child[Symbol.asyncDispose]();
    const exit = await this.#child.exited;
    for (const waiting of this.#waiting.splice(0)) waiting.reject(gitFailed("cat-file", exit));
  }

  #add(chunk: Buffer): void {
    const [first] = this.#chunks;
    if (first && this.#offset > 0) this.#chunks[0] = first.subarray(this.#offset);
    this.#offset = 0;
    const unwanted = Math.min(this.#skipBytes, chunk.length);
    this.#skipBytes -= unwanted;
    if (unwanted === chunk.length) return;
    this.#chunks.push(chunk.subarray(unwanted));
    this.#bufferedBytes += chunk.length - unwanted;
  }

  /** Takes the first response from the buffer. Returns whether more bytes follow it. */
  #takeResponse(): boolean {
    const waiting = this.#waiting[0];
    if (!waiting || this.#bufferedBytes < this.#neededBytes) return false;
    const buffer = this.#chunks.length === 1 ? (this.#chunks[0] as Buffer) : Buffer.concat(this.#chunks);
    this.#chunks = [buffer];
    const end = buffer.indexOf(0x0a, this.#offset);
    if (end < 0) {
      if (this.#bufferedBytes > maxHeaderBytes + waiting.nameBytes) {
        throw new CodedError("git_failed", "cat-file sent a header that is too long");
      }
      return false;
    }
    const match = /^([0-9a-f]+) (commit|tree|blob|tag) ([0-9]+)$/.exec(buffer.toString("latin1", this.#offset, end));
    const size = match ? Number(match[3]) : 0;
    const contentEnd = end + 1 + (match && waiting.withContent ? size + 1 : 0);
    const isWanted = size <= waiting.maxBytes;
    if (isWanted && buffer.length < contentEnd) {
      this.#neededBytes = contentEnd - this.#offset;
      return false;
    }
    this.#neededBytes = 0;
    this.#waiting.shift();
    if (!match || !isWanted) waiting.resolve(undefined);
    else {
      const info: ObjectInfo = { oid: match[1] as string, type: match[2] as GitObject["type"], sizeBytes: size };
      // A copy: a small object must not keep a large buffer alive.
      waiting.resolve(waiting.withContent ? { ...info, content: new Uint8Array(buffer.subarray(end + 1, end + 1 + size)) } : info);
    }
    this.#skipBytes = Math.max(0, contentEnd - buffer.length);
    this.#offset = Math.min(contentEnd, buffer.length);
    this.#bufferedBytes = buffer.length - this.#offset;
    if (this.#bufferedBytes === 0) this.#chunks = [];
    return this.#bufferedBytes > 0;
  }
}
