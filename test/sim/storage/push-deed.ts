import type { Generation, PublishRequest } from "../../../src/storage/index.ts";
import type { Client } from "./client.ts";
import { idOf, type Objects, oidOf, zero } from "./objects.ts";
import type { Push } from "./push-book.ts";

interface Wish {
  readonly ref: string;
  readonly oldOid: string;
  readonly newOid: string;
}

/** Pushes like a git client: from a generation that it has seen, with a pack of what is new, after a check of connectivity. */
export async function push(client: Client, path: string): Promise<void> {
  const { world, node } = client;
  const { ledger, random, schedule } = world;
  const base = await client.look(path, "leased");
  if (!base) return;
  const wanted = chooseUpdates(client, base);
  const own = wanted.fresh.size === 0 ? [] : [wanted.fresh];
  const updates = wanted.updates.filter(({ newOid }) => newOid === zero || ledger.missing(base, newOid, own) === undefined);
  if (updates.length === 0) return;
  const atomic = random.int(4) === 0;
  const fromN = ledger.newest(path)?.generation.n ?? 0;
  const entry: Push = {
    ...{ actor: world.newName("push"), base, updates, atomic, fromN, untilN: Number.POSITIVE_INFINITY },
    ...{ answer: "open", disconnected: new Set<string>() },
  };
  world.pushes.push(entry);
  const disconnected: PublishRequest["disconnected"] = async (newest, asked) => {
    await schedule.turn(node.process);
    world.coverage.add("push: checked again after packs went");
    const refs = asked.flatMap(({ ref, newOid }) => (newOid !== zero && ledger.missing(newest, newOid, own) !== undefined ? [ref] : []));
    for (const ref of refs) entry.disconnected.add(ref);
    return refs;
  };
  const packs = own.map((objects) => world.localPack(objects));
  world.trace(
    () =>
      `${entry.actor} on ${base.n}: ${updates.map((one) => `${one.ref.slice(0, 20)} ${idOf(one.oldOid)}->${idOf(one.newOid)}`).join(", ")}`,
  );
  const result = await world.attempt(`push ${entry.actor}`, ["repository_not_found", "conflict", "limit_exceeded"], () =>
    node.storage.publish({ path, base, updates, atomic, packs, actor: entry.actor, disconnected }, client.signal()),
  );
  entry.untilN = ledger.newest(path)?.generation.n ?? 0;
  entry.answer = "value" in result ? result.value : "failed";
  if (!("value" in result)) return;
  const { generation, results } = result.value;
  world.confirm(generation);
  client.learn(generation);
  for (const { status } of results) world.coverage.add(`update ${status}`);
  world.trace(
    () =>
      `${entry.actor}: ${results.map((result) => (result.status === "ok" ? "ok" : `${result.status} (${result.reason})`)).join(", ")} in ${generation.n}`,
  );
  if (atomic && new Set(results.map(({ status }) => status)).size > 1) ledger.break(`${entry.actor} is atomic and was made in part`);
}

/** Random updates of the refs of `base`, and the objects that they bring. */
export function chooseUpdates({ world }: Client, base: Generation): { updates: readonly Wish[]; fresh: Objects } {
  const { random, plan, ledger } = world;
  const entry = ledger.entry(base);
  const fresh = new Map<number, readonly number[]>();
  const known = (entry?.packs ?? []).flatMap((pack) => [...pack.keys()]);
  const anyObject = () => known[random.int(known.length)];
  const updates = new Map<string, Wish>();
  // Names this long stand for a push of many refs.
  const count = plan.refs.length > 10 ? 14 : 1 + (random.int(3) === 0 ? 1 + random.int(2) : 0);
  for (let i = 0; i < count; i++) {
    const ref = plan.refs[random.int(plan.refs.length)] as string;
    const current = entry?.refs.get(ref) ?? zero;
    const kind = random.int(10);
    let newOid = zero;
    if (kind < 6 || known.length === 0) {
      const id = world.newObject();
      const parents = [current === zero ? undefined : idOf(current), random.int(3) === 0 ? anyObject() : undefined];
      fresh.set(id, [...new Set(parents.filter((parent) => parent !== undefined))]);
      newOid = oidOf(id);
    } else if (kind < 9) newOid = oidOf(anyObject() as number);
    const isWrong = random.int(12) === 0;
    updates.set(ref, { ref, oldOid: isWrong ? (current === zero ? oidOf(1) : zero) : current, newOid });
  }
  return { updates: [...updates.values()], fresh };
}
