import type { ByteString } from "../../../base/index.ts";
import { formatBytes, formatJson, formatSeconds, plain } from "../../output.ts";
import type { Stage } from "../../progress.ts";
import { pluralize } from "../pluralize.ts";
import type { TextDecoders } from "../text-decoders.ts";
import type { ImportJob } from "./import-repository.ts";
import type { JobList } from "./list-jobs.ts";
import { failedOutcome, type Outcome, type Problem } from "./outcome.ts";

interface Entry extends Outcome {
  readonly relativePath: string;
  readonly source: string;
}

/** A line names at most this many refs or LFS objects. */
const maxNamesPerLine = 3;

/** What an import has done so far. */
export class ImportReport {
  readonly #dryRun: boolean;
  readonly #decode: (name: ByteString) => string;
  readonly #total: number;
  readonly #entries: Entry[];
  #sentBytes = 0;

  constructor({ jobs, impossible }: JobList, dryRun: boolean, decoders: TextDecoders) {
    this.#decode = (name) => decoders.name(Buffer.from(name, "latin1"));
    this.#dryRun = dryRun;
    this.#total = jobs.length + impossible.length;
    this.#entries = impossible.map(({ relativePath, source, reason }) => ({ relativePath, source, ...failedOutcome(reason) }));
  }

  get isComplete(): boolean {
    return this.#entries.length === this.#total;
  }

  /** Whether anything was not copied. */
  get hasProblems(): boolean {
    return this.#entries.some(({ problems }) => problems.length > 0);
  }

  done({ relativePath, source }: ImportJob, outcome: Outcome): void {
    this.#entries.push({ relativePath, source: source.name, ...outcome });
  }

  sent(bytes: number): void {
    this.#sentBytes += bytes;
  }

  /** For the progress bar. */
  stage(): Stage {
    const failed = this.#count("failed");
    const text = `${this.#entries.length} of ${this.#total} repositories, ${formatBytes(this.#sentBytes)} sent`;
    return { share: this.#entries.length / Math.max(1, this.#total), text: failed === 0 ? text : `${text}, ${failed} failed` };
  }

  toJson(seconds: number): string {
    const repositories = this.#sorted().map((entry) => ({
      relative_path: entry.relativePath,
      source: entry.source,
      result: entry.result,
      changed_refs: entry.changedRefs,
      kept_refs: entry.keptRefs,
      copied_lfs_objects: entry.copiedLfsObjects,
      problems: entry.problems.map(({ ref, lfsObject, reason }) => ({
        ref: ref === undefined ? null : this.#decode(ref),
        ...(lfsObject && { lfs_object: { oid: lfsObject.oid, path: this.#decode(lfsObject.path) } }),
        reason,
      })),
    }));
    const [created, updated, unchanged, failed] = this.#counts();
    const totals = { total: this.#total, created, updated, unchanged, failed, sent_bytes: this.#sentBytes, seconds };
    return formatJson({ complete: this.isComplete, dry_run: this.#dryRun, ...totals, repositories });
  }

  toText(seconds: number): string {
    const [created, updated, unchanged, failed] = this.#counts();
    const parts = [`${created} created`, `${updated} updated`, `${unchanged} unchanged`, ...(failed > 0 ? [`${failed} failed`] : [])];
    const lines = [`${parts.join(", ")}; ${formatBytes(this.#sentBytes)} sent in ${formatSeconds(seconds)}`];
    const copied = this.#sum(({ copiedLfsObjects }) => copiedLfsObjects);
    const lacking = this.#sum(({ problems }) => problems.filter(({ lfsObject }) => lfsObject).length);
    if (copied + lacking > 0) lines.push(`${pluralize(copied, "LFS object")} copied${lacking === 0 ? "" : `, ${lacking} not copied`}`);
    if (this.#dryRun) {
      const changing = this.#sorted().filter(({ result }) => result === "created" || result === "updated");
      lines.unshift(
        ...changing.map(({ relativePath, result, changedRefs }) => `${result} ${plain(relativePath)} (${pluralize(changedRefs, "ref")})`),
      );
      lines.push("nothing was written: this was a dry run");
    }
    const kept = this.#sum(({ keptRefs }) => keptRefs);
    if (kept > 0) lines.push(`kept ${pluralize(kept, "ref")} that only the cluster has`);
    if (!this.isComplete)
      lines.push(`interrupted: ${this.#total - this.#entries.length} of ${this.#total} repositories are left; run it again to resume`);
    return `${lines.join("\n")}\n`;
  }

  /** What was not copied, a line for each repository and reason. */
  problemLines(): readonly string[] {
    return this.#sorted().flatMap(({ relativePath, source, problems }) =>
      Array.from(
        subjectsByReason(problems, this.#decode),
        ([reason, subjects]) => `gitaly: ${plain(relativePath || source)}: ${plain(listOf(subjects) + reason)}`,
      ),
    );
  }

  #sum(count: (entry: Entry) => number): number {
    return this.#entries.reduce((sum, entry) => sum + count(entry), 0);
  }

  #counts(): [created: number, updated: number, unchanged: number, failed: number] {
    return [this.#count("created"), this.#count("updated"), this.#count("unchanged"), this.#count("failed")];
  }

  #count(wanted: Entry["result"]): number {
    return this.#entries.filter(({ result }) => result === wanted).length;
  }

  #sorted(): readonly Entry[] {
    return [...this.#entries].sort((a, b) => (a.relativePath < b.relativePath ? -1 : 1));
  }
}

function subjectsByReason(problems: readonly Problem[], decode: (name: ByteString) => string): ReadonlyMap<string, readonly string[]> {
  const groups = new Map<string, string[]>();
  for (const { ref, lfsObject, reason } of problems) {
    const subjects = groups.get(reason) ?? [];
    groups.set(reason, subjects);
    const subject = lfsObject ? `LFS object ${lfsObject.oid.slice(0, 10)} (${decode(lfsObject.path)})` : ref && decode(ref);
    if (subject !== undefined) subjects.push(subject);
  }
  return groups;
}

/** The start of a line about these refs or LFS objects. */
function listOf(subjects: readonly string[]): string {
  if (subjects.length === 0) return "";
  const more = subjects.length - maxNamesPerLine;
  return `${subjects.slice(0, maxNamesPerLine).join(", ")}${more > 0 ? ` and ${more} more (see --json)` : ""}: `;
}
