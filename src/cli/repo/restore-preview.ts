import { CodedError, refArgument } from "../../base/index.ts";
import type {
  RestorePreview__Output as Preview,
  _gitaly_gossip_v1_RestorePreview_Ref__Output as Ref,
} from "../../proto/gen/gitaly_gossip/v1/RestorePreview.ts";
import type { CliContext } from "../context.ts";
import { formatTable, plain } from "../output.ts";
import { confirm } from "./confirm.ts";
import { pluralize } from "./pluralize.ts";

/** The options of every restore. */
export interface PreviewOptions {
  readonly dryRun?: boolean;
  readonly yes?: boolean;
  readonly json?: boolean;
}

/** Sends one request of a restore. */
type Send<Response> = (fields: { readonly dryRun: boolean; readonly confirmedDigest: string }) => Promise<Response>;

/** How often a restore is previewed while pushes keep changing the repository. */
const maxPreviews = 5;

/**
 * Runs a restore or its dry run, and prints the list of changes unless the output is JSON. On a terminal it previews first, asks if anything
 * can be lost, and previews again if the repository has changed since. Undefined if the user declined.
 */
export async function restoreWithPreview<Response extends { readonly preview: Preview | null }>(
  path: string,
  send: Send<Response>,
  { dryRun = false, yes, json }: PreviewOptions,
  context: CliContext,
): Promise<Response | undefined> {
  const { io } = context;
  if (dryRun || yes || !io.isTerminal) {
    const response = await send({ dryRun, confirmedDigest: "" });
    if (!json) io.stdout(formatPreview(previewOf(response)));
    return response;
  }
  for (let attempt = 1; ; attempt++) {
    const preview = previewOf(await send({ dryRun: true, confirmedDigest: "" }));
    (json ? io.stderr : io.stdout)(formatPreview(preview));
    if (mayLose(preview) && !(await confirm("the restore", `Make these changes to ${plain(path)}?`, context))) return undefined;
    try {
      return await send({ dryRun: false, confirmedDigest: preview.digest });
    } catch (error) {
      if (!CodedError.is(error, "conflict") || attempt === maxPreviews) throw error;
      io.stderr(`gitaly: ${plain(error.message)}\n`);
    }
  }
}

/** The members that every restore adds to its JSON output. */
export function previewJson(response: { readonly preview: Preview | null }): Record<string, unknown> {
  const preview = previewOf(response);
  const { deleted, moved, created } = preview;
  const refs = preview.refs.map((ref) => ({
    name: refText(ref.name),
    change: changeOf(ref),
    old: ref.oldOid || refText(ref.oldTarget) || null,
    new: ref.newOid || refText(ref.newTarget) || null,
  }));
  return {
    refs,
    deleted,
    moved,
    created,
    truncated: unlisted(preview) > 0,
    creates_repository: preview.createsRepository,
    past_damage: preview.pastDamage,
    added_protection: preview.addedProtection.map(refText),
    adds_hooks: preview.addsHooks,
  };
}

function refText(name: Buffer): string {
  return refArgument(name.toString("latin1"));
}

function previewOf({ preview }: { readonly preview: Preview | null }): Preview {
  if (!preview) throw new CodedError("internal", "the node's response lacks the list of changes");
  return preview;
}

function formatPreview(preview: Preview): string {
  const { refs, deleted, moved, created } = preview;
  const value = (oid: string, target: Buffer) => oid.slice(0, 10) || refText(target);
  const rows = refs.map((ref) => [changeOf(ref), refText(ref.name), value(ref.oldOid, ref.oldTarget), value(ref.newOid, ref.newTarget)]);
  const lines = [
    unlisted(preview) > 0 && `the list is cut: ${pluralize(unlisted(preview), "more change")}`,
    `deletions: ${deleted}, moves: ${moved}, creations: ${created}`,
    preview.createsRepository && "the repository does not exist, and is created; earlier tokens do not work for it",
    preview.addedProtection.length > 0 && `also protected: ${plain(preview.addedProtection.map(refText).join(" "))}`,
    preview.addsHooks && "the stored hooks are restored too",
    preview.pastDamage &&
      "the newest generation is unreadable: what it changed is lost, and may be missing from this list; check the settings with gitaly repo info",
  ];
  const table = rows.length === 0 ? "" : formatTable(["CHANGE", "REF", "FROM", "TO"], rows);
  return `${table}${lines.filter(Boolean).join("\n")}\n`;
}

/** A "move" may be a rewind. */
function changeOf({ oldOid, oldTarget, newOid, newTarget, move }: Ref): "delete" | "create" | "fast-forward" | "rewind" | "move" {
  if (newOid === "" && newTarget.length === 0) return "delete";
  if (oldOid === "" && oldTarget.length === 0) return "create";
  if (move === "REF_MOVE_FAST_FORWARD") return "fast-forward";
  return move === "REF_MOVE_FORCED" ? "rewind" : "move";
}

function unlisted({ refs, deleted, moved, created }: Preview): number {
  return deleted + moved + created - refs.length;
}

/** A move that is not known to be harmless counts as a rewind. */
function mayLose({ refs, deleted, moved, pastDamage }: Preview): boolean {
  const harmless = refs.filter(({ name, move }) => move === "REF_MOVE_FAST_FORWARD" || name.toString() === "HEAD");
  return pastDamage || deleted > 0 || moved > harmless.length;
}
