import { CodedError, errnoOf } from "../../base/index.ts";
import type { NodeCheck } from "../../grpc/services/index.ts";

/** What a check that passes has found. */
export interface Finding {
  readonly message: string;
  /** It needs an operator's attention. */
  readonly note?: boolean;
}

/** Runs a check, which fails by throwing. Never rejects. */
export async function runCheck(name: string, run: () => Promise<Finding | string>): Promise<NodeCheck> {
  try {
    const found = await run();
    if (typeof found === "string") return { name, ok: true, message: found };
    return { name, ok: true, message: found.message, ...(found.note && { note: true }) };
  } catch (error) {
    return { name, ok: false, message: withCauses(error) };
  }
}

/** The messages of an error and its causes, on one line. Some errors of the platform have an errno and no message. */
export function withCauses(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const own = error.message || (errnoOf(error) ?? error.name);
  if (error.cause !== undefined) return `${own}: ${withCauses(error.cause)}`;
  const { path, errno } = CodedError.is(error, "bad_config") ? error.fields : {};
  const details = [path, errno].filter((detail) => typeof detail === "string" && detail !== "" && !own.includes(detail));
  return details.length === 0 ? own : `${own} (${details.join(", ")})`;
}
