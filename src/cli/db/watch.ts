import { backoffMs, CodedError } from "../../base/index.ts";
import { configInput } from "../config-options.ts";
import type { CliContext, CliPrimary } from "../context.ts";
import { plain } from "../output.ts";
import { listenForStop } from "../serve/stop-signals.ts";

/** Options of `db watch`, and those that name the database. */
export interface WatchOptions extends Readonly<Record<string, unknown>> {
  readonly onChange: string;
  readonly once?: boolean;
}

const pollIntervalMs = 200;
const firstRetryMs = 1000;
const maxRetryMs = 30_000;
const onceMaxAttempts = 3;
const onceTimeoutMs = 60_000;

/** Runs a command whenever the primary has changed. If the command fails, runs it again with the primary at that time. */
export async function runDbWatch({ onChange, once, ...flags }: WatchOptions, context: CliContext): Promise<number> {
  const { deps, io } = context;
  const config = deps.loadConfig(configInput(flags, context));
  using stop = listenForStop(io, deps.clock);
  await using servers = await deps.watchDatabase(config);
  const startedMs = deps.clock.monotonic();
  const state = new HookSchedule();
  for (;;) {
    if (stop.drain.aborted) return 0;
    const nowMs = deps.clock.monotonic();
    const primary = servers.primary();
    if (primary && state.isDue(primary, nowMs)) {
      const outcome = await deps.runHook(onChange, { ...io.env, ...hookEnv(primary, state.lastApplied) }, stop.drain);
      if (stop.drain.aborted) return 0;
      state.recordRun(primary, outcome === 0, deps.clock.monotonic());
      const name = plain(primary.name);
      io.stderr(outcome === 0 ? `gitaly: ${name} is the primary\n` : `gitaly: for ${name} the command failed: ${outcome}\n`);
      if (once && outcome === 0) return 0;
      if (once && state.failures >= onceMaxAttempts) return 1;
    } else if (once && !primary && nowMs - startedMs > onceTimeoutMs) {
      throw new CodedError("database_unavailable", "no primary was found");
    }
    await deps.clock.sleep(pollIntervalMs, stop.drain).catch(() => {});
  }
}

/** Decides when to run the command. */
class HookSchedule {
  /** The primary of the last successful run. */
  lastApplied: CliPrimary | undefined;
  failures = 0;
  #lastAttempted: string | undefined;
  #retryAtMs = 0;

  isDue({ name }: CliPrimary, nowMs: number): boolean {
    // A failed run may have had some effect, so a return to the previous primary needs a run too.
    return name !== this.#lastAttempted || nowMs >= this.#retryAtMs;
  }

  recordRun(primary: CliPrimary, ok: boolean, nowMs: number): void {
    this.failures = ok ? 0 : primary.name === this.#lastAttempted ? this.failures + 1 : 1;
    this.#lastAttempted = primary.name;
    if (ok) this.lastApplied = primary;
    this.#retryAtMs = ok ? Number.POSITIVE_INFINITY : nowMs + backoffMs(this.failures, firstRetryMs, maxRetryMs);
  }
}

/** The variables for the command. Names of servers are passed as values, so that the shell does not interpret them. */
function hookEnv(primary: CliPrimary, previous: CliPrimary | undefined): Record<string, string> {
  return {
    DBLB_PRIMARY: primary.name,
    DBLB_PRIMARY_HOST: primary.host,
    DBLB_PRIMARY_PORT: String(primary.port),
    DBLB_PREVIOUS_PRIMARY: previous?.name ?? "",
  };
}
