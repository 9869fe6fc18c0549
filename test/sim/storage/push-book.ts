import type { RefUpdate } from "../../../src/refs/index.ts";
import type { Generation, PublishResult } from "../../../src/storage/index.ts";
import type { Entry, Refs } from "./ledger.ts";
import { zero } from "./objects.ts";

/** A push, and what its client was answered. */
export interface Push {
  /** The name of the client that the record contains; each push has its own. */
  readonly actor: string;
  readonly base: Generation;
  readonly updates: readonly RefUpdate[];
  readonly atomic: boolean;
  /** "open" if there was no answer, "failed" after an error, which means that nothing was written. */
  answer: "open" | "failed" | PublishResult;
  /** The newest generation when the push began, and when it was answered. */
  readonly fromN: number;
  untilN: number;
  /** Refs that a connectivity check refused. */
  readonly disconnected: Set<string>;
}

interface Edge {
  readonly from: string;
  readonly to: string;
}

/** What one generation owes to a push: updates that were acknowledged, and others that may have been made. */
interface Share {
  readonly push: Push;
  readonly sure: readonly RefUpdate[];
  readonly possible: readonly RefUpdate[];
}

/**
 * Returns the first contradiction between a chain of generations and what the clients were told. Each change of a ref must be made of updates that
 * were acknowledged or are unknown, each made once and on exactly the value that it expected; and every acknowledged update must be among them.
 */
export function contradictionIn(chain: readonly Entry[], pushes: readonly Push[]): string | undefined {
  const done = new Set<Push>();
  for (const [at, entry] of chain.entries()) {
    const { generation } = entry;
    const before = chain[at - 1]?.refs ?? new Map();
    const named = namedBy(generation, pushes);
    for (const push of generation.change ? named : []) {
      if (push.base.repoId !== generation.repoId) return `generation ${generation.n} has ${push.actor}, a push to an earlier repository`;
      if (done.has(push)) return `generation ${generation.n} has ${push.actor} once more`;
      done.add(push);
    }
    if (isPush(generation, chain[at - 1]?.generation)) {
      const shares = named.map((push) => shareOf(push, generation));
      if (!isExplained(before, entry.refs, shares))
        return `generation ${generation.n} does not match its pushes: ${describe(before, entry.refs, shares)}`;
    }
    // Updates of one group that cancel each other are acknowledged without a generation of their own.
    const silent = pushes.filter((push) => !named.includes(push) && isAnsweredWith(push, generation));
    const cancelled = silent.map((push) => shareOf(push, generation)).filter(({ sure }) => sure.length > 0);
    const helpers = pushes.filter(({ answer }) => answer === "open" || isUnknown(answer)).map((push) => shareOf(push, generation));
    if (cancelled.length > 0 && !isExplained(entry.refs, entry.refs, [...cancelled, ...helpers])) {
      return `generation ${generation.n} lacks what was acknowledged: ${describe(before, entry.refs, cancelled)}`;
    }
  }
  return unjustified(chain, pushes);
}

/** Whether a generation may be one of pushes. Records of the older format do not say what they are. */
function isPush({ change, repoId, state }: Generation, before: Generation | undefined): boolean {
  return change ? change.kind === "push" : state === "live" && before?.repoId === repoId;
}

function namedBy({ change }: Generation, pushes: readonly Push[]): readonly Push[] {
  if (!change) return pushes;
  if (change.kind !== "push") return [];
  const actors = new Set(change.actor.split(", "));
  return pushes.filter(({ actor }) => actors.has(actor));
}

function isAnsweredWith({ answer }: Push, { digest }: Generation): boolean {
  return typeof answer === "object" && answer.generation.digest === digest;
}

function isUnknown(answer: Push["answer"]): boolean {
  return typeof answer === "object" && answer.results.some(({ status }) => status === "unknown");
}

function shareOf(push: Push, generation: Generation): Share {
  const { answer } = push;
  const moving = push.updates.filter(({ oldOid, newOid }) => oldOid !== newOid);
  if (answer === "failed") return { push, sure: [], possible: [] };
  if (answer === "open" || isUnknown(answer)) return { push, sure: [], possible: moving };
  const isOk = new Set(answer.results.flatMap(({ ref, status }) => (status === "ok" ? [ref] : [])));
  return { push, sure: isAnsweredWith(push, generation) ? moving.filter(({ ref }) => isOk.has(ref)) : [], possible: [] };
}

function isExplained(before: Refs, after: Refs, shares: readonly Share[]): boolean {
  // An atomic push that may have been made was made as a whole or not at all.
  const atomic = shares.find(({ push, possible }) => push.atomic && possible.length > 1);
  if (atomic) {
    const others = shares.filter((share) => share !== atomic);
    return (
      isExplained(before, after, others) || isExplained(before, after, [...others, { ...atomic, sure: atomic.possible, possible: [] }])
    );
  }
  const sure = edgesByRef(shares.flatMap((share) => share.sure));
  const possible = edgesByRef(shares.flatMap((share) => share.possible));
  const refs = new Set([...before.keys(), ...after.keys(), ...sure.keys()]);
  return [...refs].every((ref) => connects(before.get(ref) ?? zero, after.get(ref) ?? zero, sure.get(ref) ?? [], possible.get(ref) ?? []));
}

function edgesByRef(updates: readonly RefUpdate[]): Map<string, Edge[]> {
  const edges = new Map<string, Edge[]>();
  for (const { ref, oldOid, newOid } of updates) edges.set(ref, [...(edges.get(ref) ?? []), { from: oldOid, to: newOid }]);
  return edges;
}

/** Whether some order of all sure updates and some possible ones leads from one value to the other. */
function connects(at: string, to: string, sure: readonly Edge[], possible: readonly Edge[]): boolean {
  if (at === to && sure.length === 0) return true;
  const without = (edges: readonly Edge[], edge: Edge) => edges.filter((other) => other !== edge);
  return (
    sure.some((edge) => edge.from === at && connects(edge.to, to, without(sure, edge), possible)) ||
    possible.some((edge) => edge.from === at && connects(edge.to, to, sure, without(possible, edge)))
  );
}

/** A push may be refused only for a reason that existed while it ran. */
function unjustified(chain: readonly Entry[], pushes: readonly Push[]): string | undefined {
  for (const push of pushes) {
    const { answer, atomic, fromN, untilN } = push;
    if (typeof answer !== "object" || atomic) continue;
    for (const [at, result] of answer.results.entries()) {
      const { ref } = result;
      const update = push.updates[at];
      if (result.status !== "rejected" || !update || push.disconnected.has(ref)) continue;
      const meets = (name: string) => name === ref || name.startsWith(`${ref}/`) || ref.startsWith(`${name}/`);
      const isObstacle = ({ refs }: Entry) =>
        (refs.get(ref) ?? zero) !== update.oldOid || [...refs.keys()].some((name) => name !== ref && meets(name));
      const held = chain.slice(Math.max(0, fromN - 1), untilN).some(isObstacle);
      const overlaps = (other: Push) => other !== push && other.fromN <= untilN && other.untilN >= fromN;
      const rivals = pushes.some((other) => overlaps(other) && other.updates.some((one) => meets(one.ref)));
      if (!held && !rivals) return `${push.actor} was refused without a cause: ${result.reason}`;
    }
  }
  return undefined;
}

function describe(before: Refs, after: Refs, shares: readonly Share[]): string {
  const brief = (oid: string | undefined) => Number.parseInt(oid ?? "0", 16);
  const changed = [...new Set([...before.keys(), ...after.keys()])].filter((ref) => before.get(ref) !== after.get(ref));
  const changes = changed.map((ref) => `${ref.slice(0, 20)} ${brief(before.get(ref))}->${brief(after.get(ref))}`);
  const list = (updates: readonly RefUpdate[]) =>
    updates.map(({ ref, oldOid, newOid }) => `${ref.slice(0, 20)} ${brief(oldOid)}->${brief(newOid)}`).join(" ");
  const told = shares.map(({ push, sure, possible }) => `${push.actor} ok[${list(sure)}] open[${list(possible)}]`);
  return `${changes.join(", ") || "no change"}; ${told.join("; ")}`;
}
