import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";

/** Prompts the user to confirm `action`. Errors: `UsageError` without a terminal. */
export async function confirm(action: string, question: string, { io }: CliContext): Promise<boolean> {
  if (!io.isTerminal) throw new UsageError(`${action} needs to be confirmed`, "add --yes");
  return /^\s*y(es)?\s*$/i.test(await io.ask(`${question} [y/N] `));
}
