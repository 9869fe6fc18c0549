import { formatBytes, formatJson, formatSeconds, plain } from "../../output.ts";
import type { Stage } from "../../progress.ts";
import type { ImportJob } from "./import-repository.ts";
import type { JobList } from "./list-jobs.ts";
import type { Outcome, Problem } from "./outcome.ts";

interface Entry {
  readonly relativePath: string;
  readonly source: string;
  readonly result: Outcome["result"] | "failed";
  readonly changedRefs: number;
  readonly keptRefs: number;
  readonly problems: readonly Problem[];
}

/** What an import has done so far. */
export class ImportReport {
  readonly #dryRun: boolean;
  readonly #total: number;
  readonly #entries: Entry[];
  #sentBytes = 0;

  constructor({ jobs, impossible }: JobList, dryRun: boolean) {
    this.#dryRun = dryRun;
    this.#total = jobs.length + impossible.length;
    this.#entries = impossible.map(({ relativePath, source, reason }) => failure(relativePath, source, reason));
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

  failed({ relativePath, source }: ImportJob, reason: string): void {
    this.#entries.push(failure(relativePath, source.name, reason));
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
      problems: entry.problems.map(({ ref, reason }) => ({ ref: ref ?? null, reason })),
    }));
    const [created, updated, unchanged, failed] = this.#counts();
    const totals = { total: this.#total, created, updated, unchanged, failed, sent_bytes: this.#sentBytes, seconds };
    return formatJson({ complete: this.isComplete, dry_run: this.#dryRun, ...totals, repositories });
  }

  toText(seconds: number): string {
    const [created, updated, unchanged, failed] = this.#counts();
    const parts = [`${created} created`, `${updated} updated`, `${unchanged} unchanged`, ...(failed > 0 ? [`${failed} failed`] : [])];
    const lines = [`${parts.join(", ")}; ${formatBytes(this.#sentBytes)} sent in ${formatSeconds(seconds)}`];
    if (this.#dryRun) {
      const changing = this.#sorted().filter(({ result }) => result === "created" || result === "updated");
      lines.unshift(...changing.map(({ relativePath, result, changedRefs }) => `${result} ${plain(relativePath)} (${refs(changedRefs)})`));
      lines.push("nothing was written: this was a dry run");
    }
    const kept = this.#entries.reduce((sum, { keptRefs }) => sum + keptRefs, 0);
    if (kept > 0) lines.push(`${refs(kept)} that only the cluster has stay there`);
    if (!this.isComplete) lines.push(`interrupted: ${this.#total - this.#entries.length} repositories are left; run it again to resume`);
    return `${lines.join("\n")}\n`;
  }

  /** What was not copied, a line each. */
  problemLines(): readonly string[] {
    return this.#sorted().flatMap(({ relativePath, source, problems }) =>
      problems.map(
        ({ ref, reason }) => `gitaly: ${plain(relativePath || source)}: ${ref === undefined ? "" : `${plain(ref)}: `}${plain(reason)}`,
      ),
    );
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

function failure(relativePath: string, source: string, reason: string): Entry {
  return { relativePath, source, result: "failed", changedRefs: 0, keptRefs: 0, problems: [{ ref: undefined, reason }] };
}

function refs(count: number): string {
  return count === 1 ? "1 ref" : `${count} refs`;
}
