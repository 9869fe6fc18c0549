import { abortable, type Clock, CodedError, Semaphore, sharedAbortController, startDeadline } from "../../base/index.ts";
import type { MemberInfo } from "../../routing/index.ts";

/** What became of the last question to a member. */
export interface MemberAnswer<Report> {
  readonly answers: boolean;
  /** The last answer that there was. */
  readonly report: Report | undefined;
}

export interface MemberReportsDeps<Report> {
  /** Asks a member about itself. */
  readonly ask: (member: MemberInfo, signal: AbortSignal) => Promise<Report>;
  readonly clock: Clock;
}

const askTimeoutMs = 1000;
const maxAtOnce = 16;
const pauseMs = 2000;
/** In a large cluster the questions would otherwise keep this node busy. */
const pausePerMemberMs = 50;

/** Knows what members say about themselves. They are asked in the background, and only while somebody wants to know. */
export class MemberReports<Report> implements AsyncDisposable {
  readonly #deps: MemberReportsDeps<Report>;
  readonly #stop = sharedAbortController();
  readonly #answers = new Map<string, MemberAnswer<Report>>();
  #nextRoundMs = Number.NEGATIVE_INFINITY;
  #round: Promise<void> | undefined;

  constructor(deps: MemberReportsDeps<Report>) {
    this.#deps = deps;
  }

  /** The last answers by the members' names. Has the members asked again if that was some time ago, and does not wait for them. */
  read(members: readonly MemberInfo[]): ReadonlyMap<string, MemberAnswer<Report>> {
    const { clock } = this.#deps;
    if (!this.#round && !this.#stop.signal.aborted && clock.monotonic() >= this.#nextRoundMs) {
      this.#round = this.#ask(members).finally(() => {
        this.#round = undefined;
        this.#nextRoundMs = clock.monotonic() + pauseMs + members.length * pausePerMemberMs;
      });
    }
    return this.#answers;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort(new CodedError("cancelled", "the node is stopping"));
    await this.#round;
  }

  /** Never rejects. */
  async #ask(members: readonly MemberInfo[]): Promise<void> {
    const names = new Set(members.map(({ name }) => name));
    for (const name of this.#answers.keys()) if (!names.has(name)) this.#answers.delete(name);
    const places = new Semaphore(maxAtOnce);
    // Members of other software have no address, and those that left do not answer.
    const asked = members.filter(({ grpcAddress, status }) => grpcAddress !== "" && status !== "left");
    await Promise.allSettled(
      asked.map(async (member) => {
        using _place = await places.acquire(this.#stop.signal);
        await this.#askOne(member);
      }),
    );
  }

  async #askOne(member: MemberInfo): Promise<void> {
    using deadline = startDeadline(this.#deps.clock, askTimeoutMs, this.#stop.signal);
    try {
      const report = await abortable(this.#deps.ask(member, deadline.signal), deadline.signal);
      this.#answers.set(member.name, { answers: true, report });
    } catch {
      // The page says that it does not answer.
      this.#answers.set(member.name, { answers: false, report: this.#answers.get(member.name)?.report });
    }
  }
}
