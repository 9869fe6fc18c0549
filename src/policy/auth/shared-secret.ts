import type { Metrics } from "../../observability/index.ts";

/** The cluster's token, and the one that is accepted beside it during a rotation. */
interface ClusterTokens {
  readonly token: string | undefined;
  /** Never sent. */
  readonly secondToken?: string | undefined;
}

/** The tokens that a node accepts. It sends the first. */
export function acceptedTokens({ token, secondToken }: ClusterTokens): readonly string[] {
  return [token, secondToken].filter((one) => one !== undefined);
}

/** Returns a function that counts a request with the second token. While there is one, the series exists even if it is 0. */
export function secondTokenCounter(metrics: Metrics, protocol: "grpc" | "http", secondToken: string | undefined): () => void {
  const requests = metrics.counter(
    "gitaly_second_token_requests_total",
    "Requests that authenticated with `auth.second_token`. Remove that token once this has stopped rising on every node.",
    ["protocol"],
  );
  if (secondToken !== undefined) requests.add(0, { protocol });
  return () => requests.add(1, { protocol });
}

/**
 * The forms in which peers may know a secret: as it is, and without a BOM and surrounding blanks if it has any. Nobody can tell whether
 * those were meant, so both forms are valid.
 */
export function secretForms(secret: string): readonly [string, ...string[]] {
  const trimmed = secret.trim();
  return trimmed === secret || trimmed === "" ? [secret] : [secret, trimmed];
}
