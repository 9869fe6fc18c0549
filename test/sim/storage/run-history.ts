import { artifactKey, artifactName, changeMarksPrefix } from "../../../src/storage/records/keys.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { checkResponses } from "./check-responses.ts";
import { Client } from "./client.ts";
import { choosePlan } from "./plan.ts";
import { recover } from "./recovery.ts";
import { hourMs, type Scene, type SimNode } from "./scene.ts";
import { World } from "./world.ts";

export interface HistoryRun {
  readonly seed: number;
  /** Default: one that the seed chooses. */
  readonly theme?: string | undefined;
  /** What runs: the storage alone (default), or whole nodes. */
  readonly simulator?: "storage" | "cluster" | undefined;
}

/** The command that runs one history again. */
export function commandOf({ seed, theme, simulator = "storage" }: HistoryRun): string {
  return `npm run sim -- ${simulator} --seed ${seed}${theme === undefined ? "" : ` --theme "${theme}"`}`;
}

/** Runs one history. Returns how often what happened. Throws if a rule was broken, with the command that replays it and what happened. */
export async function runHistory(run: HistoryRun): Promise<ReadonlyMap<string, number>> {
  const world = await play(run, false);
  if (world.ledger.violation === undefined) return world.coverage.counts;
  const again = await play(run, true);
  const problem = again.ledger.violation ?? `${world.ledger.violation}\nand not in the replay`;
  throw new Error(`${problem}\nreplay it with: ${commandOf(run)}\n${JSON.stringify(world.plan)}\n${again.lines?.join("\n")}`);
}

async function play({ seed, theme, simulator }: HistoryRun, traced: boolean): Promise<Scene> {
  if (simulator !== "cluster") return await playStorage(seed, theme, traced);
  // It loads most of the node, which would slow down each worker of the other simulator.
  const { playCluster } = await import("../cluster/run-cluster-history.ts");
  return await playCluster(seed, theme, traced);
}

async function playStorage(seed: number, theme: string | undefined, traced: boolean): Promise<Scene> {
  const random = simRandom(seed);
  const world = new World(seed, choosePlan(random, theme), random, traced);
  const { plan, ledger, schedule, coverage } = world;
  coverage.add(`theme ${plan.theme}`);
  try {
    const clients = await begin(world);
    Object.assign(world.faults, { failure: plan.failure, delay: plan.delay, silence: plan.managed });
    await schedule.run(() => {
      if (random.float() < plan.events) disturb(world, clients);
      if (plan.losesMarker && world.lostMarker === undefined && random.int(100) === 0) loseMarker(world);
      if (random.int(60) === 0) schedule.releaseLate();
      return ledger.violation === undefined;
    });
    coverage.add("steps before the recovery", schedule.steps);
    if (ledger.violation === undefined) await recover(world);
  } catch (error) {
    ledger.break(error instanceof Error ? (error.stack ?? error.message) : String(error));
  }
  if (ledger.violation === undefined) checkResponses(world);
  note(world);
  return world;
}

/** Creates the first repository with a few pushes, then starts the nodes and clients. */
async function begin(world: World): Promise<Client[]> {
  const { plan, random, schedule } = world;
  const founder = new Client(world, world.startNode(), 0, true);
  const work = async () => {
    await founder.do("create", plan.paths[0] as string);
    for (let i = random.int(5); i > 0; i--) await founder.do("push", plan.paths[0] as string);
    if (plan.aged) await age(founder, plan.paths[0] as string);
  };
  const working = work();
  // A failure is thrown below, when the schedule has ended.
  working.catch(() => {});
  await schedule.run(() => true);
  await working;
  const nodes = Array.from({ length: plan.nodes }, () => world.startNode());
  const clients = Array.from({ length: plan.clients }, (_, i) => new Client(world, nodes[i % nodes.length] as SimNode, plan.deeds));
  for (const client of clients) start(client);
  return clients;
}

/** Raises the collection epoch so far that what the repository has now may be deleted as soon as nothing names it. */
async function age({ world, node }: Client, path: string): Promise<void> {
  const { generation } = world.ledger.newest(path) ?? {};
  if (!generation) return;
  const { poolId, repoId } = generation;
  const id = "f".repeat(32);
  for (const epoch of [0, 1]) {
    const key = artifactKey(poolId, artifactName({ repoId, gcEpoch: epoch, txid: id, sha256: id + id, ext: "idx" }));
    world.objects.set(key, { bytes: new Uint8Array(), lastModifiedMs: world.schedule.nowMs });
  }
  await node.storage.collect(poolId, { atOnce: true }, world.signal);
  // As after a sweep: only the history's own writes can make the pool due again.
  if (!(await node.storage.sweepPool(poolId, () => world.schedule.nowMs, world.signal)).isClean) return;
  for (const key of world.objects.keys()) if (key.startsWith(changeMarksPrefix)) world.objects.delete(key);
}

function start(client: Client): void {
  const { ledger } = client.world;
  client.run().catch((error: unknown) => ledger.break(error instanceof Error ? (error.stack ?? error.message) : String(error)));
}

/** Something befalls a node, or time passes. */
function disturb(world: World, clients: Client[]): void {
  const { random, schedule, coverage } = world;
  const victim = (clients[random.int(clients.length)] as Client).node;
  const events = {
    crash: () => {
      victim.process.state = "crashed";
      replace(world, clients, victim);
    },
    "clean stop": () => {
      void victim.storage[Symbol.asyncDispose]();
      replace(world, clients, victim);
    },
    pause: () => {
      if (victim.process.state !== "running") return;
      victim.process.state = "paused";
      schedule.add(undefined, () => schedule.resume(victim.process), 20 + random.int(400));
    },
    "a minute passes": () => schedule.pass(61_000),
    "two hours pass": () => schedule.pass(2 * hourMs),
    "a day passes": () => schedule.pass(25 * hourMs),
  };
  const names = Object.keys(events) as (keyof typeof events)[];
  const name = names[random.int(names.length)] as keyof typeof events;
  coverage.add(`event: ${name}`);
  world.trace(() => `${victim.process.name}: ${name}`);
  events[name]();
}

function loseMarker(world: World): void {
  const keys = [...world.objects.keys()].filter((key) => /^ended\/|^pools\/\w+\/[mf]\//.test(key));
  const key = keys[world.random.int(Math.max(1, keys.length))];
  if (key === undefined) return;
  world.lostMarker = key;
  world.objects.delete(key);
  world.coverage.add("event: a marker is lost");
  world.trace(() => `the store loses ${key}`);
}

/** Clients of a node that has ended go on through a new one, without what they knew. */
function replace(world: World, clients: Client[], node: SimNode): void {
  const fresh = world.startNode();
  for (const [at, client] of clients.entries()) {
    if (client.node !== node) continue;
    const successor = new Client(world, fresh, client.left);
    client.left = 0;
    clients[at] = successor;
    start(successor);
  }
}

function note({ ledger, coverage, schedule }: World): void {
  coverage.add("steps", schedule.steps);
  for (const chain of ledger.chains.values()) {
    for (const { generation } of chain) coverage.add(`generation: ${generation.change?.kind ?? "of unknown kind"}`);
    coverage.add("generation: of several pushes", chain.filter(({ generation }) => generation.change?.actor.includes(", ")).length);
  }
}
