import { shellQuote, undoCommand } from "../../base/index.ts";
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
}

/** Prints who changed a repository, what, when, and on which node; the newest change first. */
export async function runRepoHistory(path: string, options: HistoryOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const [limit, from] = [
    parsePositiveInteger("--limit", options.limit),
    options.from === undefined ? 0 : parsePositiveInteger("--from", options.from),
  ];
  const decode = await loadTextDecoders();
  const changes = await withRepository(relativePath, options, context, async ({ client, repository, signal }) => {
    const found: FormattedChange[] = [];
    for await (const page of client.cluster.listGenerations({ repository, limit, from, withMoves: true }, { signal })) {
      found.push(...page.changes.map((change) => formatChange(relativePath, change, options, decode)));
    }
    return found;
  });
  if (options.json) context.io.stdout(formatJson(changes));
  else {
    const rows = changes.map(({ generation, time, kind, actor, node, refs }) =>
      kind === "damaged" ? [generation, "", kind, "", "", "cannot be restored"] : [generation, time, kind, actor, node, describe(refs)],
    );
    context.io.stdout(formatTable(["GENERATION", "TIME", "CHANGE", "USER", "NODE", "REFS"], rows));
    const undos = changes.flatMap(({ generation, undo }) => (undo === null ? [] : [`to undo ${generation}: ${undo}\n`]));
    if (undos.length > 0) context.io.stdout(`\n${undos.join("")}`);
  }
  return 0;
}

function formatChange(path: string, change: Change, options: HistoryOptions, decode: TextDecoders): FormattedChange {
  const { generation, writtenAtMs, kind, actor, node, collected, omitsLosses } = change;
  const refs = change.refs.map(({ name, oldOid, newOid, move }) => ({
    name: decode.name(name),
    old: oldOid || null,
    new: newOid || null,
    forced: oldOid && newOid && move === "REF_MOVE_UNSPECIFIED" ? null : move === "REF_MOVE_FORCED",
  }));
  const lost = change.refs.filter(({ newOid, move }) => !newOid || move === "REF_MOVE_FORCED").map(({ name }) => name.toString("latin1"));
  const undo = undoCommand(path, { kind, previous: Number(change.previousGeneration), lost, omitsLosses }, nodeFlags(options)) ?? null;
  const time = new Date(Number(writtenAtMs)).toISOString();
  return { generation: Number(generation), time, kind, actor, node, refs: collected ? null : refs, undo };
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
  return refs.length === 1
    ? describeRef(first)
    : `${describeRef(first)} and ${refs.length < maxListedRefs ? "" : "at least "}${refs.length - 1} more`;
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
