import { LRUCache } from "lru-cache";
import { abortable, CodedError } from "../../base/index.ts";
import type { GitObject, ObjectInfo } from "../git.ts";
import type { GitDirectories } from "../processes/git-environment.ts";
import { type GitChild, gitFailed, type ProcessGate } from "../processes/process-gate.ts";

interface Waiting {
  readonly withContent: boolean;
  /** The content of larger objects is thrown away, and the answer is undefined. */
  readonly maxBytes: number;
  /** Git repeats a name that it does not find. */
  readonly nameBytes: number;
  readonly resolve: (object: GitObject | ObjectInfo | undefined) => void;
  readonly reject: (error: unknown) => void;
}

const maxHeaderBytes = 1024;
/** An object id with suffixes for parents and peeling, and a path. Git cannot take it for a ref, an option or a second line. */
const safeName = /^[0-9a-f]{4,64}(?:\^[0-9]*|~[0-9]*|\^\{[a-z]*\})*(?::[^\n\0]*)?$/;

/** `smallContents` leaves out larger objects. */
const maxSmallBytes = 64 * 1024;
/** Larger objects are not kept. */
const maxKeptBytes = 128 * 1024;

/** One `git cat-file --batch-command` process. Requests may overlap: git answers them in order. */
export class Catfile implements AsyncDisposable {
  /**
   * Small objects that were read a short time ago, by the name that was asked for. An object never changes, and git too goes on to read packs
   * that it has open when their files are gone.
   */
  readonly #kept = new LRUCache<string, GitObject>({ maxSize: 2 * 1024 * 1024, sizeCalculation: ({ content }) => 512 + content.length });
  /** Types and sizes of objects that were described a short time ago. */
  readonly #described = new LRUCache<string, ObjectInfo>({ maxSize: 512 * 1024, sizeCalculation: (_info, name) => 256 + name.length });
  readonly #child: GitChild;
  readonly #waiting: Waiting[] = [];
  readonly #reading: Promise<void>;
  #unsent = "";
  #chunks: Buffer[] = [];
  /** The place of the next answer in the first chunk. */
  #at = 0;
  #bufferedBytes = 0;
  /** The length of the next answer, once its header was read. */
  #neededBytes = 0;
  /** So many of the next bytes belong to an object that nobody wants. */
  #unwantedBytes = 0;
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

  /** False once the child has ended or sent a malformed answer. */
  get usable(): boolean {
    return !this.#ended;
  }

  /** The number of requests without an answer. */
  get pending(): number {
    return this.#waiting.length;
  }

  /** Undefined if `name` names no object, or more than one. Errors: `git_failed`. */
  async info(name: string, signal: AbortSignal): Promise<ObjectInfo | undefined> {
    return (await this.#ask("info", [name], signal))[0];
  }

  /** As `info`, for a name that begins with a full object id. The answer is kept, so the object may have been pruned since. */
  async lastingInfo(name: string, signal: AbortSignal): Promise<ObjectInfo | undefined> {
    const known = this.#described.get(name);
    if (known) return known;
    const info = await this.info(name, signal);
    // Callers often read the object next, by its id.
    if (info) this.#described.set(name, info).set(info.oid, info);
    return info;
  }

  /** The object with its content. Call `info` first to find out whether it fits into memory. */
  async contents(oid: string, signal: AbortSignal): Promise<GitObject | undefined> {
    return (await this.#ask("contents", [oid], signal))[0] as GitObject | undefined;
  }

  /** Reads many objects at once, commits or trees, most of which are small. Undefined for names of none, and for large ones. */
  async smallContents(names: readonly string[], signal: AbortSignal): Promise<readonly (GitObject | undefined)[]> {
    return (await this.#ask("contents", names, signal, maxSmallBytes)) as readonly (GitObject | undefined)[];
  }

  /** An object that was read under `name` before, if it is still at hand. */
  kept(name: string): GitObject | undefined {
    return this.#kept.get(name);
  }

  /** Keeps an object if it is small. `name` begins with a full object id, so that it can never mean another object. */
  keep(name: string, object: GitObject): void {
    if (object.content.length <= maxKeptBytes) this.#kept.set(name, object);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#child[Symbol.asyncDispose]();
    await this.#reading;
  }

  async #ask(
    verb: "info" | "contents",
    names: readonly string[],
    signal: AbortSignal,
    maxBytes = Number.POSITIVE_INFINITY,
  ): Promise<readonly (GitObject | ObjectInfo | undefined)[]> {
    signal.throwIfAborted();
    if (names.length === 0) return [];
    for (const name of names) if (!safeName.test(name)) throw new CodedError("internal", "not an object name", { name });
    if (this.#ended) throw new CodedError("git_failed", "cat-file is gone");
    const answers: (GitObject | ObjectInfo | undefined)[] = [];
    const complete = new Promise<typeof answers>((resolve, reject) => {
      const withContent = verb === "contents";
      const take = (object: GitObject | ObjectInfo | undefined) => {
        if (answers.push(object) === names.length) resolve(answers);
      };
      for (const name of names) this.#waiting.push({ withContent, maxBytes, nameBytes: name.length, resolve: take, reject });
    });
    for (const name of names) this.#send(`${verb} ${name}\n`);
    // The answers are read even if the caller leaves, because the next ones follow them.
    return await abortable(complete, signal);
  }

  /** What is asked at the same time is sent together. */
  #send(request: string): void {
    if (this.#unsent === "") {
      process.nextTick(() => {
        // Git works on what it got, and writes all answers together, when it reads "flush".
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
        while (this.#takeAnswer());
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
    if (first && this.#at > 0) this.#chunks[0] = first.subarray(this.#at);
    this.#at = 0;
    const unwanted = Math.min(this.#unwantedBytes, chunk.length);
    this.#unwantedBytes -= unwanted;
    if (unwanted === chunk.length) return;
    this.#chunks.push(chunk.subarray(unwanted));
    this.#bufferedBytes += chunk.length - unwanted;
  }

  /** Takes the first answer from the buffer. Returns whether more bytes follow it. */
  #takeAnswer(): boolean {
    const waiting = this.#waiting[0];
    if (!waiting || this.#bufferedBytes < this.#neededBytes) return false;
    const buffer = this.#chunks.length === 1 ? (this.#chunks[0] as Buffer) : Buffer.concat(this.#chunks);
    this.#chunks = [buffer];
    const end = buffer.indexOf(0x0a, this.#at);
    if (end < 0) {
      if (this.#bufferedBytes > maxHeaderBytes + waiting.nameBytes) {
        throw new CodedError("git_failed", "cat-file sent a header that is too long");
      }
      return false;
    }
    const match = /^([0-9a-f]+) (commit|tree|blob|tag) ([0-9]+)$/.exec(buffer.toString("latin1", this.#at, end));
    const size = match ? Number(match[3]) : 0;
    const contentEnd = end + 1 + (match && waiting.withContent ? size + 1 : 0);
    const isWanted = size <= waiting.maxBytes;
    if (isWanted && buffer.length < contentEnd) {
      this.#neededBytes = contentEnd - this.#at;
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
    this.#unwantedBytes = Math.max(0, contentEnd - buffer.length);
    this.#at = Math.min(contentEnd, buffer.length);
    this.#bufferedBytes = buffer.length - this.#at;
    if (this.#bufferedBytes === 0) this.#chunks = [];
    return this.#bufferedBytes > 0;
  }
}
