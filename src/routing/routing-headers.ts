import { CodedError, type Placement } from "../base/index.ts";
import { callPlacement, type Intent } from "./decide.ts";
import type { MemberView } from "./member-view.ts";

/** HTTP headers or gRPC metadata, by lowercase name. */
type Headers = Readonly<Record<string, string | readonly string[] | undefined>>;

/** What the protocol calls them, for error messages. */
type HeaderTerm = "header" | "metadata";

/**
 * Applies a request's `gitaly-replicas` and `gitaly-zone` to the placement of its repository, for every protocol.
 * Errors: `invalid_argument`.
 */
export function requestedPlacement(
  { headers, term, kind }: { readonly headers: Headers; readonly term: HeaderTerm; readonly kind: Intent["kind"] },
  placement: Placement,
  { ring }: MemberView,
): Pick<Intent, "placement" | "zone"> {
  const replicas = headerNumber(headers, term, "gitaly-replicas", 1);
  const callerZone = headers["gitaly-zone"];
  // A zone without nodes says nothing about where to serve the request.
  const zone = typeof callerZone === "string" && ring.zones.has(callerZone) ? callerZone : undefined;
  return { placement: callPlacement(placement, { kind, replicas, zone }), zone };
}

/** The value of a routing header that holds a count; undefined if it is absent. Errors: `invalid_argument`. */
export function headerNumber(headers: Headers, term: HeaderTerm, name: string, min: number): number | undefined {
  const text = headers[name];
  if (typeof text !== "string") return undefined;
  const value = /^\d{1,4}$/.test(text) ? Number(text) : -1;
  if (value < min) throw new CodedError("invalid_argument", `${term} ${name} is not a number from ${min}`, { value: text.slice(0, 40) });
  return value;
}
