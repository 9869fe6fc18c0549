import type { DialBackResponse, DialBackResponse__Output } from "../../proto/gen/gitaly_gossip/v1/DialBackResponse.ts";
import type { Endpoints__Output } from "../../proto/gen/gitaly_gossip/v1/Endpoints.ts";
import { causes, type Endpoints, type PathResults, paths } from "./paths.ts";

const maxTextLength = 512;

/** Validates the endpoints in a peer's message. Undefined if there are none, or if they are too long to be a member's. */
export function endpointsOf(message: Endpoints__Output | null | undefined): Endpoints | undefined {
  if (!message) return undefined;
  const { name, grpcAddress, grpcTls, httpUrl, gossipAddress, supportsProbe } = message;
  const texts = [name, grpcAddress, httpUrl, gossipAddress];
  if (name === "" || texts.some((text) => text.length > maxTextLength || /\p{C}/u.test(text))) return undefined;
  return { name, grpcAddress, grpcTls, httpUrl, gossipAddress, supportsProbe };
}

export function endpointsMessage({
  name,
  grpcAddress,
  grpcTls,
  httpUrl,
  gossipAddress,
  supportsProbe = false,
}: Endpoints): Endpoints__Output {
  return { name, grpcAddress, grpcTls, httpUrl, gossipAddress, supportsProbe };
}

export function resultsMessage(results: PathResults): DialBackResponse {
  return { results: Object.entries(results).map(([path, result]) => ({ path, result })) };
}

/** Paths and causes that only a newer version knows are left out. */
export function resultsOf({ results }: DialBackResponse__Output): PathResults {
  const known: PathResults = {};
  for (const path of paths) {
    const text = results.find((each) => each.path === path)?.result;
    const result = text === "ok" ? text : causes.find((cause) => cause === text);
    if (result) known[path] = result;
  }
  return known;
}
