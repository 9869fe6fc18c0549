import { createHash } from "node:crypto";
import { type ByteString, runInSlices } from "../../base/index.ts";
import { emptyRefTable, type ObjectFormat, RefStack } from "../../refs/index.ts";
import type { Generation } from "../records/generation.ts";

/** What a restore replaces. */
export interface RefState extends Pick<Generation, "symbolicRefs" | "head" | "headChosen"> {
  /** Without the symbolic refs. */
  readonly refs: RefStack;
}

/** The object id of a ref, or the target of a symbolic one. */
type RefValue = { readonly oid: string; readonly target?: undefined } | { readonly target: ByteString; readonly oid?: undefined };

/** A ref or HEAD that a restore changes. Undefined where it does not exist. */
interface RestoredRef {
  readonly name: ByteString;
  readonly before: RefValue | undefined;
  readonly after: RefValue | undefined;
}

/** How two states differ. */
export interface RefDiff {
  /** The deleted refs, then the moved and the created ones. Of each kind, at most `maxListed`. */
  readonly refs: readonly RestoredRef[];
  readonly counts: Readonly<Record<Kind, number>>;
  /** Covers every difference, listed or not. */
  readonly digest: string;
}

type Kind = "deleted" | "moved" | "created";

/** Together they fit into one gRPC message. */
const maxListed = { refs: 500, bytes: 256 * 1024 };

/** A stack without refs. */
export function noRefs(format: ObjectFormat): RefStack {
  return RefStack.of(emptyRefTable(format), format);
}

/** Compares a repository, or none, with a wanted state. Reads only the tables that they do not share, and takes constant memory. */
export async function refDiff(current: RefState | undefined, wanted: RefState, signal: AbortSignal): Promise<RefDiff> {
  const hash = createHash("sha256").update(current ? "live\n" : "none\n");
  const counts = { deleted: 0, moved: 0, created: 0 };
  const bytes = { ...counts };
  const listed: Record<Kind, RestoredRef[]> = { deleted: [], moved: [], created: [] };
  const add = (name: ByteString, before: RefValue | undefined, after: RefValue | undefined) => {
    const [old, now] = [before?.oid ?? before?.target ?? "", after?.oid ?? after?.target ?? ""];
    if (old === now) return;
    const line = `${name} ${old} ${now}\n`;
    hash.update(line, "latin1");
    const kind = after ? (before ? "moved" : "created") : "deleted";
    counts[kind]++;
    bytes[kind] += line.length;
    if (counts[kind] <= maxListed.refs && bytes[kind] <= maxListed.bytes) listed[kind].push({ name, before, after });
  };
  if (current) add("HEAD", { target: current.head }, { target: wanted.head });
  const symbolic = new Set([...(current?.symbolicRefs.keys() ?? []), ...wanted.symbolicRefs.keys()].sort());
  for (const name of symbolic) add(name, current && valueIn(current, name), valueIn(wanted, name));
  const steps = wanted.refs.visitChangesSince(current?.refs ?? noRefs(wanted.refs.format), ({ name, before, after }) => {
    if (!symbolic.has(name)) add(name, before && { oid: before.oid }, after && { oid: after.oid });
    return true;
  });
  await runInSlices(steps, signal);
  return { refs: [...listed.deleted, ...listed.moved, ...listed.created], counts, digest: hash.digest("hex") };
}

/** Undefined if the state has no such ref. */
export function valueIn({ refs, symbolicRefs }: RefState, name: ByteString): RefValue | undefined {
  const target = symbolicRefs.get(name);
  if (target !== undefined) return { target };
  const entry = refs.get(name);
  return entry && { oid: entry.oid };
}
