import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, formatTable } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { type RepoOptions, withRepository } from "./storage.ts";
import { loadTextDecoders } from "./text-decoders.ts";

/** Options of `repo history`. */
export interface HistoryOptions extends RepoOptions {
  readonly limit: string;
  readonly from?: string;
}

interface FormattedChange {
  readonly generation: number;
  readonly time: string;
  readonly kind: string;
  readonly actor: string;
  readonly node: string;
  /** Null if that generation's refs were garbage-collected. */
  readonly refs: readonly { readonly name: string; readonly old: string | null; readonly new: string | null }[] | null;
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
    const request = { repository, limit, from };
    for await (const page of client.cluster.listGenerations(request, { signal })) {
      for (const { generation, writtenAtMs, kind, actor, node, refs, collected } of page.changes) {
        const moved = refs.map(({ name, oldOid, newOid }) => ({ name: decode.name(name), old: oldOid || null, new: newOid || null }));
        const time = new Date(Number(writtenAtMs)).toISOString();
        found.push({ generation: Number(generation), time, kind, actor, node, refs: collected ? null : moved });
      }
    }
    return found;
  });
  if (options.json) context.io.stdout(formatJson(changes));
  else {
    const rows = changes.map(({ generation, time, kind, actor, node, refs }) =>
      kind === "damaged" ? [generation, "", kind, "", "", "cannot be restored"] : [generation, time, kind, actor, node, describe(refs)],
    );
    context.io.stdout(formatTable(["GENERATION", "TIME", "CHANGE", "USER", "NODE", "REFS"], rows));
  }
  return 0;
}

/** ListGenerations names no more refs of one change. */
const maxListedRefs = 100;

function describe(refs: FormattedChange["refs"]): string {
  if (refs === null) return "no longer retained";
  const short = (oid: string | null) => oid?.slice(0, 10);
  const [first, ...more] = refs.map((ref) => {
    const name = ref.name.replace(/^refs\/(heads|tags)\//, "");
    if (ref.new === null) return `${name} deleted (was ${short(ref.old)})`;
    return ref.old === null ? `${name} created at ${short(ref.new)}` : `${name} ${short(ref.old)}..${short(ref.new)}`;
  });
  if (more.length === 0) return first ?? "";
  return `${first} and ${refs.length < maxListedRefs ? "" : "at least "}${more.length} more`;
}

function parsePositiveInteger(flag: string, text: string): number {
  if (!/^[1-9][0-9]{0,14}$/.test(text)) throw new UsageError(`${flag} must be a whole number from 1`);
  return Number(text);
}
