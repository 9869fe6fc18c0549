import { checkJson, exitCodeOf, formatCheck } from "../checks.ts";
import { configInput } from "../config-options.ts";
import type { CliCheck, CliContext } from "../context.ts";
import { formatJson } from "../output.ts";

/** Options of `check`: the configuration flags, and `json`. */
export interface CheckOptions extends Readonly<Record<string, unknown>> {
  readonly json?: boolean;
}

/** Runs every check and prints its result; 1 when one of them fails. */
export async function runCheck({ json, ...flags }: CheckOptions, context: CliContext): Promise<number> {
  const { deps, io } = context;
  const config = deps.loadConfig(configInput(flags, context));
  const results: CliCheck[] = [{ name: "configuration", ok: true, message: ignoredMessage(config.ignored) }];
  const show = (check: CliCheck) => io.stdout(formatCheck(check));
  if (!json) results.forEach(show);
  for await (const check of deps.runChecks(config)) {
    results.push(checkJson(check));
    if (!json) show(check);
  }
  if (json) io.stdout(formatJson(results));
  return exitCodeOf(results);
}

function ignoredMessage(ignored: readonly string[]): string {
  return ignored.length === 0 ? "" : `ignored, they have no effect here: ${ignored.join(", ")}`;
}
