import { parseLifetime } from "../../base/index.ts";
import { UsageError } from "../errors.ts";

export const expiresHelp = "remove it automatically after this duration, for example 12h or 7d";

/** The request metadata that gives a new repository the lifetime of `--expires`. */
export function lifetimeMetadata(expires: string | undefined): { readonly metadata?: Readonly<Record<string, string>> } {
  if (expires === undefined) return {};
  // Nodes of every release parse this form.
  return { metadata: { "gitaly-expires-in": `${checkLifetime(expires)}ms` } };
}

/** The lifetime in milliseconds. Errors: `UsageError`. */
export function checkLifetime(expires: string): number {
  const lifetimeMs = parseLifetime(expires);
  if (typeof lifetimeMs === "string") throw new UsageError(`--expires: ${lifetimeMs}`, "for example --expires 12h or --expires 7d");
  return lifetimeMs;
}
