import { abortable, type Clock, CodedError, Semaphore, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { MemberInfo } from "../../routing/index.ts";
import { type MonitorDeps, TaskTracker } from "../../tasks/index.ts";

/** The outcome of the last request to a member. */
export interface PollResult<Report> {
  readonly isResponding: boolean;
  /** The last successful response. */
  readonly report: Report | undefined;
}

export interface MemberReportsDeps<Report> extends MonitorDeps {
  /** Requests a member's status. */
  readonly fetchReport: (member: MemberInfo, signal: AbortSignal) => Promise<Report>;
  readonly clock: Clock;
  /** The timeout of one request, and the pause between two polls. Default: those for status reports. */
  readonly poll?: { readonly timeoutMs: number; readonly pauseMs: number };
}

const statusPoll = { timeoutMs: 1000, pauseMs: 2000 };
const maxConcurrent = 16;
const maxOverdueMs = 5000;
/** In a large cluster, polling would otherwise keep this node busy. */
const pausePerMemberMs = 50;

/** Caches the members' status reports. Polls them in the background, and only on demand. */
export class MemberReports<Report> implements AsyncDisposable {
  readonly #deps: MemberReportsDeps<Report>;
  readonly #stop = sharedAbortController();
  readonly #results = new Map<string, PollResult<Report>>();
  #nextRoundMs = Number.NEGATIVE_INFINITY;
  #round: Promise<void> | undefined;
  readonly #polls: TaskTracker;

  constructor(deps: MemberReportsDeps<Report>) {
    this.#deps = deps;
    this.#polls = new TaskTracker("member_poll", deps);
  }

  /** The last results by member name. Starts a new poll if the last one is old, without waiting for it. */
  read(members: readonly MemberInfo[]): ReadonlyMap<string, PollResult<Report>> {
    const { clock, poll = statusPoll } = this.#deps;
    if (!this.#round && !this.#stop.signal.aborted && clock.monotonic() >= this.#nextRoundMs) {
      // Nobody has read for a while, so the results may describe a state that is long gone.
      if (clock.monotonic() > this.#nextRoundMs + maxOverdueMs) this.#results.clear();
      this.#round = this.#polls.track(this.#poll(members)).finally(() => {
        this.#round = undefined;
        this.#nextRoundMs = clock.monotonic() + poll.pauseMs + members.length * pausePerMemberMs;
      });
    }
    return this.#results;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort(new CodedError("cancelled", "the node is stopping"));
    await this.#round;
  }

  /** Never rejects. */
  async #poll(members: readonly MemberInfo[]): Promise<void> {
    const names = new Set(members.map(({ name }) => name));
    for (const name of this.#results.keys()) if (!names.has(name)) this.#results.delete(name);
    const permits = new Semaphore(maxConcurrent);
    // Members of other software have no address, and those that left do not respond.
    const targets = members.filter(({ grpcAddress, status }) => grpcAddress !== "" && status !== "left");
    await Promise.allSettled(
      targets.map(async (member) => {
        using _permit = await permits.acquire(this.#stop.signal);
        await this.#pollOne(member);
      }),
    );
  }

  async #pollOne(member: MemberInfo): Promise<void> {
    const { clock, poll = statusPoll } = this.#deps;
    using deadline = startDeadline(clock, poll.timeoutMs, this.#stop.signal);
    try {
      const report = await abortable(this.#deps.fetchReport(member, deadline.signal), deadline.signal);
      this.#results.set(member.name, { isResponding: true, report });
    } catch {
      // The page shows it as unresponsive.
      this.#results.set(member.name, { isResponding: false, report: this.#results.get(member.name)?.report });
    }
  }
}
