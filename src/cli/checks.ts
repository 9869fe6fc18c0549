import type { CliCheck } from "./context.ts";
import { plain } from "./output.ts";

/** A check as `--json` prints it. Only a note has the key `note`. */
export function checkJson({ name, ok, message, note }: CliCheck): CliCheck {
  return { name, ok, message, ...(ok && note && { note }) };
}

/** Formats a check as one line that begins with `ok`, `note` or `FAIL`. */
export function formatCheck({ name, ok, message, note }: CliCheck): string {
  const passed = note ? "note" : "ok  ";
  return `${ok ? passed : "FAIL"}  ${plain(name)}${message === "" ? "" : `: ${plain(message)}`}\n`;
}

/** 1 if a check fails. Notes do not count. */
export function exitCodeOf(checks: readonly CliCheck[]): number {
  return checks.every(({ ok }) => ok) ? 0 : 1;
}
