import type { LocalPack } from "../../../src/refs/index.ts";
import { parseRefTable } from "../../../src/refs/index.ts";
import type { Artifact, Generation, Pack } from "../../../src/storage/index.ts";
import type { Client } from "./client.ts";
import type { Entry, Refs } from "./ledger.ts";
import { idOf, type Objects, walk } from "./objects.ts";
import type { Deed } from "./plan.ts";
import { push } from "./push-deed.ts";
import { hourMs } from "./scene.ts";

type Do = (client: Client, path: string) => Promise<void>;

const mayBeUnknown = ["repository_not_found", "outcome_unknown"];

/** Everything that a client does to a repository at `path`. */
export const deeds: Readonly<Record<Deed, Do>> = {
  push: async (client, path) => {
    // Pushes that meet on a node are committed together.
    const atOnce = client.world.random.int(4) === 0 ? 3 : 1;
    await Promise.all(Array.from({ length: atOnce }, () => push(client, path)));
  },
  compact: (client, path) => replacePacks(client, path, false),
  prune: (client, path) => replacePacks(client, path, true),
  "merge ref tables": async ({ world, node, signal }, path) => {
    const result = await world.attempt("merge-ref-tables", [...mayBeUnknown, "artifact_missing"], () =>
      node.storage.mergeRefTables(path, signal()),
    );
    if ("value" in result) world.coverage.add(`merge-ref-tables: ${result.value ? "merged" : "nothing to do"}`);
  },
  fork,
  remove: async (client, path) => {
    await client.change("remove", mayBeUnknown, new Map(), (actor) => client.node.storage.remove(path, client.signal(), actor));
  },
  create: async (client, path) => {
    const expiresAtMs = client.world.random.int(3) === 0 ? client.world.schedule.nowMs + hourMs : 0;
    await client.change("create", ["repository_exists", "outcome_unknown"], new Map(), (actor) =>
      client.node.storage.create(path, { objectFormat: "sha1", head: "refs/heads/main", expiresAtMs, actor }, client.signal()),
    );
  },
  restore,
  "set HEAD": async ({ world, node, signal }, path) => {
    const head = world.plan.refs[world.random.int(world.plan.refs.length)] as string;
    const result = await world.attempt("set-HEAD", mayBeUnknown, () => node.storage.setHead(path, head, signal()));
    if ("value" in result) world.confirm(result.value);
  },
  "set expiry": async ({ world, node, signal }, path) => {
    const atMs = world.random.int(3) === 0 ? 0 : world.schedule.nowMs + world.random.int(hourMs);
    const result = await world.attempt("set-expiry", mayBeUnknown, () => node.storage.setExpiry(path, atMs, signal()));
    if ("value" in result) world.confirm(result.value);
  },
  expire: async ({ world, node, signal }, path) => {
    const result = await world.attempt("expire", mayBeUnknown, () => node.storage.removeExpired(path, signal()));
    if (!("value" in result) || !result.value) return;
    world.confirm(result.value);
    const { expiresAtMs = 0 } = world.ledger.entry({ path, n: result.value.n - 1 })?.generation ?? {};
    const { nowMs } = world.schedule;
    if (expiresAtMs === 0 || expiresAtMs > nowMs) world.ledger.break(`${path}: expired at ${nowMs}, before its end ${expiresAtMs}`);
  },
  collect,
  read,
};

async function replacePacks(client: Client, path: string, prunes: boolean): Promise<void> {
  const { world, node } = client;
  const { random, ledger } = world;
  const base = await client.look(path);
  const entry = base && ledger.entry(base);
  if (!entry || entry.packs.length < (prunes ? 1 : 2)) return;
  const from = prunes ? 0 : random.int(entry.packs.length - 1);
  const to = prunes ? entry.packs.length : from + 2 + random.int(entry.packs.length - from - 1);
  const old = entry.packs.slice(from, to);
  const objects: Objects = prunes ? walk([...entry.refs.values()].map(idOf), old).reached : new Map(old.flatMap((pack) => [...pack]));
  const packs = objects.size === 0 ? [] : [world.localPack(objects)];
  const graph = random.int(4) === 0 ? { commitGraphFile: world.files.write(world.newName("graph")) } : {};
  const dropped = new Map(old.flatMap((pack) => [...pack]).filter(([id]) => !objects.has(id)));
  // Where a new ref needs one of these objects, they stay.
  const isNeeded = async (newest: Generation) => {
    await world.schedule.turn(node.process);
    const { refs = new Map(), packs: all = [] } = ledger.entry(newest) ?? {};
    return walk([...refs.values()].map(idOf), [objects, ...all.filter((pack) => !old.includes(pack))]).missing !== undefined;
  };
  const unreachable = prunes && random.int(2) === 0 ? { unreachable: { pack: world.localPack(dropped), isNeeded } } : {};
  const request = { base, replaced: base.packs.slice(from, to), packs, prunes, ...graph, ...unreachable };
  const name = prunes ? "prune" : "compact";
  const result = await world.attempt(name, [...mayBeUnknown, "conflict"], () => node.storage.replacePacks(request, client.signal()));
  if (!("value" in result)) return;
  world.coverage.add(`${name}: ${result.value ? "written" : "gave way"}`);
  if (result.value) world.confirm(result.value);
}

async function fork(client: Client, path: string): Promise<void> {
  const { world, node } = client;
  const { random, plan, ledger } = world;
  const from = plan.paths[random.int(2) === 0 ? 0 : random.int(plan.paths.length)] as string;
  const source = from === path ? undefined : await client.look(from);
  const entry = source && ledger.entry(source);
  if (!entry) return;
  const own = random.int(4) === 0;
  const refs: Refs = own ? new Map([...entry.refs].filter(() => random.int(2) === 0).sort(([a], [b]) => (a < b ? -1 : 1))) : entry.refs;
  const { reached } = walk([...refs.values()].map(idOf), entry.packs);
  const more = own
    ? {
        refs: parseRefTable(packedRefs(refs), "sha1"),
        ...(random.int(2) === 0
          ? { source: { ...source, packs: [], commitGraph: undefined }, packs: reached.size === 0 ? [] : [world.localPack(reached)] }
          : {}),
      }
    : {};
  const codes = ["repository_exists", "conflict", "limit_exceeded", ...mayBeUnknown];
  const made = await client.change("fork", codes, refs, (actor) => node.storage.fork({ path, source, actor, ...more }, client.signal()));
  if (made && made.ancestors.length > 1) world.coverage.add("fork: of a fork");
}

function packedRefs(refs: Refs): Uint8Array {
  const lines = [...refs].map(([ref, oid]) => `${oid} ${ref}\n`);
  return Buffer.from(`# pack-refs with: peeled fully-peeled sorted \n${lines.join("")}`, "latin1");
}

async function restore(client: Client, path: string): Promise<void> {
  const { world, node } = client;
  const { random, ledger } = world;
  const chain = (ledger.chains.get(path) ?? []).filter(({ generation }) => generation.state === "live");
  const earlier: Entry | undefined = chain[random.int(Math.max(1, chain.length))];
  if (!earlier) return;
  if (random.int(3) === 0) {
    const listed = await world.attempt("history", [], () =>
      node.storage.history(path, { from: earlier.generation.n, limit: 3 }, client.signal()),
    );
    if ("value" in listed) for (const { generation } of listed.value) world.confirm(generation);
  }
  const copies = async (packs: readonly Pack[], signal: AbortSignal): Promise<LocalPack[]> => {
    const fetchFile = async (artifact: Artifact) => {
      const file = world.files.newPath();
      await node.storage.fetchArtifact(earlier.generation, artifact, file, signal);
      return file;
    };
    const local: LocalPack[] = [];
    for (const { pack, index, objectCount } of packs) {
      local.push({ packFile: await fetchFile(pack), indexFile: await fetchFile(index), objectCount });
    }
    return local;
  };
  const codes = ["artifact_missing", "repository_exists", "conflict", ...mayBeUnknown];
  const request = { path, earlier: earlier.generation, copies };
  const restored = await client.change("restore", codes, earlier.refs, (actor) =>
    node.storage.restore({ ...request, actor }, client.signal()).then(({ generation }) => generation),
  );
  const entry = restored && ledger.entry(restored);
  if (entry) ledger.checkRestored(entry);
}

async function collect(client: Client): Promise<void> {
  const { world, node } = client;
  const { random, ledger } = world;
  const pools = [...new Set([...ledger.chains.values()].flatMap((chain) => chain.map(({ generation }) => generation.poolId)))];
  const poolId = pools[random.int(Math.max(1, pools.length))];
  if (poolId === undefined) return;
  const result = await world.attempt("collect", [], () => node.storage.collect(poolId, { atOnce: random.int(3) === 0 }, client.signal()));
  if ("value" in result) world.coverage.add("collect: deleted objects", result.value.deleted);
}

/** Reads like a clone: the refs of the newest generation, then one of its packs. */
async function read(client: Client, path: string): Promise<void> {
  const { world, node } = client;
  const { random, ledger, schedule, keepMs } = world;
  const generation = await client.look(path, "leased");
  const entry = generation && ledger.entry(generation);
  if (!entry) return;
  const check = async (name: string, call: () => Promise<unknown>) => {
    const result = await world.attempt(name, ["artifact_missing"], call);
    if (!("code" in result) || result.code !== "artifact_missing") return;
    const next = ledger.entry({ path, n: generation.n + 1 });
    if (!next || next.atMs > schedule.nowMs - keepMs) ledger.break(`${path}: a reader of generation ${generation.n} misses an artifact`);
  };
  await check("read-refs", async () => {
    const { refs: table } = await node.storage.refTable(generation, client.signal());
    const refs = new Map(
      [...table.withPrefix("")].filter(({ name }) => !generation.symbolicRefs.has(name)).map(({ name, oid }) => [name, oid]),
    );
    if ([...refs].join() !== [...entry.refs].sort(([a], [b]) => (a < b ? -1 : 1)).join())
      ledger.break(`${path}: wrong refs in ${generation.n}`);
  });
  const pack = generation.packs[random.int(Math.max(1, generation.packs.length))];
  if (pack) await check("read-pack", () => node.storage.fetchArtifact(generation, pack.pack, world.files.newPath(), client.signal()));
}
