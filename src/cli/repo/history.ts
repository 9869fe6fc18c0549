import { type ChangedRef, isUncompared, previewNote, shellQuote, type Undo, uncomparedNote, undoOf } from "../../base/index.ts";
import type { _gitaly_gossip_v1_ListGenerationsResponse_Change__Output as Change } from "../../proto/gen/gitaly_gossip/v1/ListGenerationsResponse.ts";
import { defaultAddr } from "../addr-options.ts";
import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, formatTable } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { type RepoOptions, withRepository } from "./storage.ts";
import { loadTextDecoders, type TextDecoders } from "./text-decoders.ts";

/** Options of `repo history`. */
export interface HistoryOptions extends RepoOptions {
  readonly limit: string;
  readonly from?: string;
}

interface FormattedRef {
  readonly name: string;
  readonly old: string | null;
  readonly new: string | null;
  /** Null if the node could not tell. */
  readonly forced: boolean | null;
}

interface FormattedChange {
  readonly generation: number;
  readonly time: string;
  readonly kind: string;
  readonly actor: string;
  readonly node: string;
  /** Null if that generation's refs were garbage-collected. */
  readonly refs: readonly FormattedRef[] | null;
  /** The command that undoes its force-pushes and deletions. */
  readonly undo: string | null;
  readonly undo_extent: Undo["extent"] | null;
}

/** Prints who changed a repository, what, when, and on which node; the newest change first. */
export async function runRepoHistory(path: string, options: HistoryOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const [limit, from] = [
    parsePositiveInteger("--limit", options.limit),
    options.from === undefined ? 0 : parsePositiveInteger("--from", options.from),
  ];
  const decode = await loadTextDecoders();
  const listed = await withRepository(relativePath, options, context, async ({ client, repository, signal }) => {
    const found: Change[] = [];
    for await (const page of client.cluster.listGenerations({ repository, limit, from, withMoves: true }, { signal })) {
      found.push(...page.changes);
    }
    return found;
  });
  const undoable = listed.map((change) => withUndo(relativePath, change, options));
  const changes = undoable.map((change) => formatChange(change, decode));
  if (options.json) context.io.stdout(formatJson(changes));
  else {
    const rows = changes.map(({ generation, time, kind, actor, node, refs }) =>
      kind === "damaged" ? [generation, "", kind, "", "", "cannot be restored"] : [generation, time, kind, actor, node, describe(refs)],
    );
    context.io.stdout(formatTable(["GENERATION", "TIME", "CHANGE", "USER", "NODE", "REFS"], rows));
    const undos = undoable.flatMap(undoLines);
    if (undos.length > 0) context.io.stdout(`\n${undos.join("")}`);
  }
  return 0;
}

interface ChangeWithUndo extends Omit<Change, "refs"> {
  readonly refs: readonly ChangedRef[];
  readonly undo: Undo | undefined;
}

function withUndo(path: string, change: Change, options: HistoryOptions): ChangeWithUndo {
  const refs = change.refs.map(({ name, oldOid, newOid, move }) => ({
    name: name.toString("latin1"),
    oldOid: oldOid || undefined,
    newOid: newOid || undefined,
    isForced: move === "REF_MOVE_UNSPECIFIED" ? undefined : move === "REF_MOVE_FORCED",
  }));
  return { ...change, refs, undo: undoOf(path, { ...change, refs, previous: Number(change.previousGeneration) }, nodeFlags(options)) };
}

function undoLines({ generation, refs, undo }: ChangeWithUndo): string[] {
  if (!undo) return [];
  const labels = {
    complete: `to undo ${generation}`,
    partial: `to undo ${generation} in part (${uncomparedNote(refs)})`,
    preview: `to preview an undo of ${generation} (${previewNote})`,
  };
  return [`${labels[undo.extent]}: ${undo.command}\n`];
}

function formatChange(change: ChangeWithUndo, decode: TextDecoders): FormattedChange {
  const { generation, writtenAtMs, kind, actor, node, collected, undo } = change;
  const refs = change.refs.map((ref) => ({
    name: decode.name(Buffer.from(ref.name, "latin1")),
    old: ref.oldOid ?? null,
    new: ref.newOid ?? null,
    forced: isUncompared(ref) ? null : ref.isForced === true,
  }));
  const time = new Date(Number(writtenAtMs)).toISOString();
  const undoFields = { undo: undo?.command ?? null, undo_extent: undo?.extent ?? null };
  return { generation: Number(generation), time, kind, actor, node, refs: collected ? null : refs, ...undoFields };
}

/** So that a copied command reaches the same cluster. */
function nodeFlags({ addr, tokenFile, caFile }: HistoryOptions): string[] {
  const flags = { "--addr": addr === defaultAddr ? undefined : addr, "--token-file": tokenFile, "--ca-file": caFile };
  return Object.entries(flags).flatMap(([flag, value]) => (value === undefined ? [] : [`${flag} ${shellQuote(value)}`]));
}

/** ListGenerations names no more refs of one change. */
const maxListedRefs = 100;

/** Names one ref: a force-pushed or deleted one, if there is any. */
function describe(refs: FormattedChange["refs"]): string {
  if (refs === null) return "no longer retained";
  const first =
    refs.find(({ forced }) => forced) ?? refs.find((ref) => ref.new === null) ?? refs.find(({ forced }) => forced === null) ?? refs[0];
  if (!first) return "";
  if (refs.length === 1) return describeRef(first);
  const deleted = refs.filter((ref) => ref !== first && ref.new === null).length;
  const more = `${refs.length < maxListedRefs ? "" : "at least "}${refs.length - 1} more${deleted > 0 ? ` (${deleted} deleted)` : ""}`;
  return `${describeRef(first)} and ${more}`;
}

function describeRef(ref: FormattedRef): string {
  const [old, now] = [ref.old?.slice(0, 10), ref.new?.slice(0, 10)];
  const name = ref.name.replace(/^refs\/(heads|tags)\//, "");
  if (now === undefined) return `${name} deleted (was ${old})`;
  if (old === undefined) return `${name} created at ${now}`;
  return `${name} ${old}..${now}${ref.forced === null ? " (unknown if forced)" : ref.forced ? " (force-pushed)" : ""}`;
}

function parsePositiveInteger(flag: string, text: string): number {
  if (!/^[1-9][0-9]{0,14}$/.test(text)) throw new UsageError(`${flag} must be a whole number from 1`);
  return Number(text);
}
