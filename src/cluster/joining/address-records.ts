// Each node records its gossip address in the store and then lists the others. The store is strongly consistent, so of any two nodes at
// least one learns the other's current address, and nobody has to poll. No copy of the store includes `probe/`.
import { isIP } from "node:net";
import { CodedError, hostPort, startDeadline } from "../../base/index.ts";
import { type ListedObject, listPages, type ObjectStore } from "../../objectstore/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { parsePeerAddress } from "../peer-client.ts";

/** Where a node of this store gossips, or did when it was killed. */
export interface AddressRecord {
  /** IP:PORT */
  readonly address: string;
  /** The node has no join address and has never had a peer. */
  readonly isSolo: boolean;
  /** A node that runs on this store would have written the record again by now. */
  readonly isOverdue?: boolean;
}

export interface AddressRecordsDeps extends TaskDeps {
  readonly store: Pick<ObjectStore, "put" | "list" | "delete">;
  readonly own: () => AddressRecord;
  /** A node on a read-only store only lists. */
  readonly isWritable: () => boolean;
  /** Called after each listing. */
  readonly onListed: () => void;
}

const prefix = "probe/nodes/";
const refreshIntervalMs = 3_600_000;
const overdueMs = 2 * refreshIntervalMs;
const expiryMs = 24 * 3_600_000;
const refreshTimeoutMs = 5000;
const removeTimeoutMs = 1000;
const maxListed = 10_000;
const maxDeletes = 16;

/** The addresses that the nodes of a store have recorded in it. */
export class AddressRecords {
  /** Writes this node's record and lists the others. Wake it when the address changes. */
  readonly task: PeriodicTask;
  readonly #deps: AddressRecordsDeps;
  /** The record of an earlier address is left to expire, because another node may have that address by now. */
  #key: string | undefined;
  #others: readonly AddressRecord[] = [];
  #isRemoved = false;

  constructor(deps: AddressRecordsDeps) {
    this.#deps = deps;
    const retry = { firstMs: 1000, maxMs: 30_000 };
    const failureLog = { message: "cannot record this node's address in the object store" };
    const work = (signal: AbortSignal) => this.#refresh(signal);
    this.task = new PeriodicTask({ name: "address_record", intervalMs: refreshIntervalMs, retry, work, failureLog }, deps);
  }

  /** The other nodes' records at the last listing, newest first. */
  get others(): readonly AddressRecord[] {
    return this.#others;
  }

  /** Deletes this node's record for good. Never rejects: a record that stays expires. */
  async remove(signal: AbortSignal): Promise<void> {
    this.#isRemoved = true;
    using deadline = startDeadline(this.#deps.clock, removeTimeoutMs, signal);
    if (this.#key !== undefined) await this.#deps.store.delete(this.#key, deadline.signal).catch(() => {});
  }

  async #refresh(signal: AbortSignal): Promise<void> {
    if (this.#isRemoved) return;
    const { clock, store, isWritable, onListed } = this.#deps;
    using deadline = startDeadline(clock, refreshTimeoutMs, signal);
    const own = this.#deps.own();
    const ownKey = keyOf(own);
    if (isWritable()) await this.#write(ownKey, deadline.signal);
    const objects = await this.#list(deadline.signal);
    // Ages are measured on the store's clock.
    const nowMs = objects.find(({ key }) => key === ownKey)?.lastModifiedMs ?? Number.NEGATIVE_INFINITY;
    const isObsolete = ({ key, lastModifiedMs }: ListedObject) =>
      recordOf(key)?.address === own.address || nowMs - lastModifiedMs > expiryMs;
    const others = objects.filter(({ key }) => key !== ownKey).sort((a, b) => b.lastModifiedMs - a.lastModifiedMs);
    this.#others = others.flatMap((object) => {
      const record = isObsolete(object) ? undefined : recordOf(object.key);
      return record ? [{ ...record, ...(nowMs - object.lastModifiedMs > overdueMs && { isOverdue: true }) }] : [];
    });
    onListed();
    const remove = ({ key }: ListedObject) => store.delete(key, deadline.signal);
    if (isWritable()) await Promise.allSettled(others.filter(isObsolete).slice(0, maxDeletes).map(remove));
  }

  async #list(signal: AbortSignal): Promise<readonly ListedObject[]> {
    const listed: ListedObject[] = [];
    for await (const { objects } of listPages(this.#deps.store, { prefix }, signal)) {
      listed.push(...objects);
      if (listed.length >= maxListed) break;
    }
    return listed;
  }

  async #write(key: string, signal: AbortSignal): Promise<void> {
    this.#key = key;
    await this.#deps.store.put(key, new Uint8Array(), signal).catch((error: unknown) => {
      if (!CodedError.is(error, "store_refuses_writes")) throw error;
    });
  }
}

/** `probe/nodes/IP_PORT[.solo]`, with `-` for the colons of IPv6. */
function keyOf({ address, isSolo }: AddressRecord): string {
  const { host, port } = parsePeerAddress(address);
  return `${prefix}${host.replaceAll(":", "-")}_${port}${isSolo ? ".solo" : ""}`;
}

/** Undefined for any other key. */
function recordOf(key: string): AddressRecord | undefined {
  const [, text = "", port, solo] = /^([0-9a-f.-]+)_([1-9]\d{0,4})(\.solo)?$/.exec(key.slice(prefix.length)) ?? [];
  const host = text.replaceAll("-", ":");
  return isIP(host) === 0 || Number(port) > 65_535 ? undefined : { address: hostPort(host, Number(port)), isSolo: solo !== undefined };
}
