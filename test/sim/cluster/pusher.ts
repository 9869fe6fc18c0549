import { CodedError, sharedAbortController, unknownCaller } from "../../../src/base/index.ts";
import { joinPacks } from "../../../src/git/push/join-packs.ts";
import type { RefUpdate } from "../../../src/refs/index.ts";
import { LinkedPacks } from "../../../src/repository/clustered/linked-packs.ts";
import { ClusteredWrite, type ClusteredWriteDeps } from "../../../src/repository/clustered/write/clustered-write.ts";
import { PushBatcher } from "../../../src/repository/clustered/write/push-batcher.ts";
import type { Generation } from "../../../src/storage/index.ts";
import { TaskTracker } from "../../../src/tasks/index.ts";
import type { Client } from "../storage/client.ts";
import { formatPack, type Objects, oidOf, zero } from "../storage/objects.ts";
import { chooseUpdates } from "../storage/push-deed.ts";
import type { ClusterPlan } from "./cluster-plan.ts";
import { fakeCache, fakeGit } from "./fake-git.ts";
import type { PushLog } from "./push-log.ts";

interface PusherDeps extends Pick<ClusteredWriteDeps, "clock" | "logger" | "pushHooks" | "onCommitted"> {
  readonly log: PushLog;
}

/** The fake git never adds to it, and each one allocates megabytes. */
const linkedPacks = new LinkedPacks();
const expectedCodes = ["repository_not_found", "conflict", "limit_exceeded", "artifact_missing"];

/** Sends pushes through the real write path of one node. */
export class Pusher {
  readonly #client: Client;
  readonly #plan: ClusterPlan;
  readonly #log: PushLog;
  readonly #writeDeps: ClusteredWriteDeps;

  constructor(client: Client, plan: ClusterPlan, deps: PusherDeps) {
    const { world, node } = client;
    const parts = { ...deps, storage: node.storage, git: fakeGit(world, node), cache: fakeCache(world, node), linkedPacks };
    // Half of the nodes overlap their batches.
    const store = { latencyMs: world.random.int(2) * 1000 };
    this.#client = client;
    this.#plan = plan;
    this.#log = deps.log;
    this.#writeDeps = {
      ...parts,
      storageName: "default",
      batcher: new PushBatcher({}, { ...parts, store }),
      releasing: new TaskTracker("release", {}),
    };
  }

  /** One push, or several that meet. */
  async push(path: string): Promise<void> {
    const { random } = this.#client.world;
    const base = await this.#client.look(path, "leased");
    if (!base) return;
    const kind = random.int(10);
    if (kind === 0) return await this.#raceAlias(base);
    if (kind === 1 && this.#plan.disconnects) return await this.#raceSameUpdate(base);
    // These pushes do not conflict, so they can share a batch.
    const pushes = kind === 2 ? [1, 2, 3, 4, 5].map(() => this.#newBranches(1)) : [];
    for (let left = kind === 3 ? 3 : 1; left > 0; left--) pushes.push(chooseUpdates(this.#client, base));
    await Promise.all(pushes.map(({ updates, fresh }) => this.#send(base, updates, fresh)));
  }

  #newBranches(count: number): ReturnType<typeof chooseUpdates> {
    const ids = Array.from({ length: count }, () => this.#client.world.newObject());
    const updates = ids.map((id) => ({ ref: `refs/heads/topic${id}`, oldOid: zero, newOid: oidOf(id) }));
    return { updates, fresh: new Map(ids.map((id) => [id, []])) };
  }

  /** Another client is faster with one of the updates, as when two push the same tag. The slower one then disconnects. */
  async #raceSameUpdate(base: Generation): Promise<void> {
    const { world, node } = this.#client;
    const { updates, fresh } = this.#newBranches(2);
    await this.#send(base, updates.slice(0, 1), fresh);
    const controller = sharedAbortController();
    world.schedule.add(node.process, () => controller.abort(new CodedError("cancelled", "the client went away")), 4 + world.random.int(8));
    await this.#send(base, updates, fresh, controller.signal);
  }

  /** A branch becomes an alias during a push to it. Then another push goes to the same name. */
  async #raceAlias(base: Generation): Promise<void> {
    const { world, node } = this.#client;
    const ref = world.newName("refs/heads/alias");
    const pushOn = async (generation: Generation | undefined) => {
      const entry = generation && world.ledger.entry(generation);
      if (!entry) return;
      const id = world.newObject();
      const oldOid = entry.refs.get(generation.symbolicRefs.get(ref) ?? ref) ?? zero;
      await this.#send(generation, [{ ref, oldOid, newOid: oidOf(id) }], new Map([[id, []]]));
    };
    const codes = ["repository_not_found", "outcome_unknown", "failed_precondition", "limit_exceeded"];
    const aliasing = world.attempt("set-alias", codes, () => node.storage.setSymbolicRef(base.path, ref, `${ref}-target`, world.signal));
    await world.schedule.turn(node.process, world.random.int(20));
    await Promise.all([aliasing, pushOn(base)]);
    await pushOn(await this.#client.readNewest(base.path, "leased"));
  }

  async #send(base: Generation, updates: readonly RefUpdate[], objects: Objects, signal = this.#client.signal()): Promise<void> {
    const { world } = this.#client;
    const commands = updates.filter(({ oldOid, newOid }) => oldOid !== newOid);
    if (commands.length === 0) return;
    const push = this.#log.begin(base.path, commands);
    const { user, pushOptions } = push;
    const atomic = world.random.int(4) === 0;
    const pack = (async function* () {
      yield joinPacks([{ objectCount: objects.size, entries: Buffer.from(formatPack(objects)) }], "sha1");
    })();
    const result = await world.attempt(`push ${user}`, expectedCodes, async () => {
      const pin = await this.#writeDeps.cache.acquireGeneration(base, signal);
      await using write = new ClusteredWrite(pin, { caller: { ...unknownCaller, user } }, this.#writeDeps);
      return await write.push({ origin: "api", commands, atomic, pack, pushOptions }, signal);
    });
    if (!("value" in result)) {
      if (!signal.aborted) push.response = "failed";
      return;
    }
    push.response = result.value;
    for (const { status } of result.value) world.coverage.add(`update ${status}`);
    world.trace(() => `${user}: ${result.value.map(({ status }) => status).join(", ")}`);
    if (atomic && new Set(result.value.map(({ status }) => status)).size > 1)
      world.ledger.break(`${user}: an atomic push was made in part`);
  }
}
