import { abortable, CodedError, neverAborted, type Random } from "../../../src/base/index.ts";
import type { ByteRange, CreateResult, ListPage, ListRequest, ObjectStore, ObjectStream, PutBody } from "../../../src/objectstore/index.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import type { Coverage } from "./coverage.ts";
import type { Ledger } from "./ledger.ts";
import type { SimProcess, Timeline } from "./schedule.ts";
import type { VirtualFiles } from "./virtual-files.ts";

/** What a request may suffer. Reads know only the first two, and "silent": no answer ever, which only a store with timeouts survives. */
const faults = ["refused", "overloaded", "dropped", "lostReply", "late"] as const;
type Fault = (typeof faults)[number] | "silent";

export interface StoreFaults {
  /** Chance that a request fails. */
  failure: number;
  /** Chance that a request, or its answer, is delayed. */
  delay: number;
  /** Whether some requests are never answered. */
  silence: boolean;
}

export interface SimStoreDeps {
  readonly schedule: Timeline;
  readonly random: Random;
  readonly ledger: Ledger;
  readonly files: VirtualFiles;
  readonly faults: StoreFaults;
  readonly coverage: Coverage;
  readonly trace: (line: () => string) => void;
  /** The objects that a list of this prefix must look at. Default: all. */
  readonly candidates?: (prefix: string) => MemoryObjectStore["objects"];
}

/** The store of one process. A request arrives in a step of its own, whatever becomes of its sender, and so does a delayed answer. */
export class SimStore implements ObjectStore {
  readonly description = "simulated";
  readonly #inner: MemoryObjectStore;
  readonly #process: SimProcess;
  readonly #deps: SimStoreDeps;
  /** How much more often the messages of this process are delayed than those of others. */
  readonly #slowness: number;

  constructor(process: SimProcess, slowness: number, shared: MemoryObjectStore["objects"], deps: SimStoreDeps) {
    this.#process = process;
    this.#slowness = slowness;
    this.#deps = deps;
    this.#inner = new MemoryObjectStore({ now: () => deps.schedule.nowMs }, shared);
  }

  get(key: string, maxBytes: number, signal: AbortSignal): Promise<Uint8Array | undefined> {
    return this.#read("get", key, signal, () => this.#inner.get(key, maxBytes, neverAborted));
  }

  async open(key: string, signal: AbortSignal, range?: ByteRange): Promise<ObjectStream | undefined> {
    const stream = await this.#read("open", key, signal, () => this.#inner.open(key, neverAborted, range));
    return stream && this.#chance(this.#deps.faults.failure) ? this.#cut(stream, key) : stream;
  }

  list(request: ListRequest, signal: AbortSignal): Promise<ListPage> {
    const { candidates } = this.#deps;
    const list = () => (candidates ? new MemoryObjectStore({}, candidates(request.prefix)) : this.#inner).list(request, neverAborted);
    return this.#read("list", request.prefix, signal, list);
  }

  async put(key: string, body: PutBody, signal: AbortSignal): Promise<void> {
    const bytes = body instanceof Uint8Array ? Uint8Array.from(body) : this.#deps.files.read(body.file);
    await this.#write("put", key, signal, async () => {
      await this.#inner.put(key, bytes, neverAborted);
      this.#deps.ledger.wrote(key, bytes);
    });
  }

  async delete(key: string, signal: AbortSignal): Promise<void> {
    await this.#write("delete", key, signal, async () => {
      this.#deps.ledger.deleted(key);
      await this.#inner.delete(key, neverAborted);
    });
  }

  async createIfAbsent(key: string, body: Uint8Array, signal: AbortSignal): Promise<CreateResult> {
    signal.throwIfAborted();
    const bytes = Uint8Array.from(body);
    const apply = async (): Promise<CreateResult> => {
      const result = await this.#inner.createIfAbsent(key, bytes, neverAborted);
      if (result.outcome === "created") this.#deps.ledger.created(key, bytes);
      return result;
    };
    const fault = this.#fault(faults);
    const unknown = { outcome: "unknown", detail: `simulated: ${fault}`, refused: false } as const;
    const answer = this.#send("create", key, fault, async (): Promise<CreateResult> => {
      if (fault === "refused") throw unavailable(key, { refused: true });
      if (fault === "overloaded") return { ...unknown, pauseMs: 100 };
      if (fault === "dropped") return unknown;
      if (fault === "late") {
        this.#deps.schedule.addLate(() => void apply().then(({ outcome }) => this.#noteLate(key, outcome)));
        return unknown;
      }
      const result = await apply();
      return fault === "lostReply" ? unknown : result;
    });
    return await abortable(answer, signal).catch((error: unknown) => {
      if (signal.aborted) return unknown;
      throw error;
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {}

  async #read<T>(op: string, key: string, signal: AbortSignal, apply: () => Promise<T>): Promise<T> {
    signal.throwIfAborted();
    const fault = this.#fault(["refused", "overloaded"]);
    const answer = this.#send(op, key, fault, async () => {
      if (fault && fault !== "silent") throw unavailable(key, { transient: true, overloaded: fault === "overloaded" });
      return await apply();
    });
    return await abortable(answer, signal);
  }

  async #write(op: string, key: string, signal: AbortSignal, apply: () => Promise<void>): Promise<void> {
    signal.throwIfAborted();
    const fault = this.#fault(faults);
    const answer = this.#send(op, key, fault, async () => {
      if (fault === "late") this.#deps.schedule.addLate(() => void apply().then(() => this.#noteLate(key, op)));
      if (fault === undefined || fault === "lostReply" || fault === "silent") await apply();
      if (fault && fault !== "silent") throw unavailable(key, { transient: fault !== "refused", refused: fault === "refused" });
    });
    await abortable(answer, signal);
  }

  /** Lets a request arrive in the store, and then its answer at the process. */
  #send<T>(op: string, key: string, fault: Fault | undefined, arrive: () => Promise<T>): Promise<T> {
    const { schedule, trace, random, coverage } = this.#deps;
    coverage.add(`store request: ${op}${key.startsWith("leases/") ? " of a lease mark" : ""}`);
    const answer = new Promise<T>((resolve, reject) => {
      const reply = (deliver: () => void) => {
        const hold = this.#delay();
        if (hold === 0 && this.#process.state === "running") deliver();
        else schedule.add(this.#process, deliver, hold);
      };
      const run = () => {
        if (fault === "silent") {
          trace(() => `${this.#process.name} ${op} ${shorten(key)} gets no answer`);
          if (random.int(2) === 0) void arrive();
          return;
        }
        arrive().then(
          (value) => {
            trace(() => `${this.#process.name} ${op} ${shorten(key)} ${fault ?? ""} -> ${describe(value)}`);
            reply(() => resolve(value));
          },
          (error: unknown) => {
            trace(() => `${this.#process.name} ${op} ${shorten(key)} fails: ${fault ?? String(error)}`);
            reply(() => reject(error));
          },
        );
      };
      schedule.add(undefined, run, this.#delay());
    });
    // The caller may have given up.
    answer.catch(() => {});
    return answer;
  }

  #noteLate(key: string, outcome: string): void {
    this.#deps.coverage.add(`late write: ${outcome}`);
    this.#deps.trace(() => `a late write of ${shorten(key)} arrives: ${outcome}`);
  }

  #fault<T extends Fault>(kinds: readonly T[]): T | "silent" | undefined {
    if (!this.#chance(this.#deps.faults.failure)) return undefined;
    const isSilent = this.#deps.faults.silence && this.#deps.random.int(4) === 0;
    const fault = isSilent ? "silent" : (kinds[this.#deps.random.int(kinds.length)] as T);
    this.#deps.coverage.add(`request ${fault}`);
    return fault;
  }

  /** Steps that a message takes: mostly none, at times as many as everybody else needs to do a lot. */
  #delay(): number {
    return this.#chance(Math.min(0.5, this.#slowness * this.#deps.faults.delay))
      ? this.#deps.random.int(2 ** (2 + this.#deps.random.int(8)))
      : 0;
  }

  #chance(chance: number): boolean {
    return chance > 0 && this.#deps.random.float() < chance;
  }

  #cut(stream: ObjectStream, key: string): ObjectStream {
    this.#deps.coverage.add("download cut");
    const body = (async function* () {
      for await (const chunk of stream.body) yield chunk.subarray(0, chunk.length >> 1);
      throw unavailable(key, { transient: true });
    })();
    return { ...stream, body };
  }
}

function unavailable(key: string, fields: Readonly<Record<string, unknown>>): CodedError {
  return new CodedError("store_unavailable", "simulated fault", { key, ...fields });
}

/** Shortens every id and digest to six digits. */
function shorten(key: string): string {
  return key.replace(/[0-9a-f]{32,}/g, (id) => id.slice(0, 6));
}

function describe(value: unknown): string {
  if (value instanceof Uint8Array) return `${value.length} bytes`;
  if (typeof value !== "object" || value === null) return value === undefined ? "nothing" : String(value);
  if ("outcome" in value) return String(value.outcome);
  return "objects" in value ? `${(value.objects as unknown[]).length} keys` : "a stream";
}
