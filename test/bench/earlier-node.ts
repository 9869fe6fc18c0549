import { resolve } from "node:path";
import { type GitalyProcess, startGitaly } from "../support/server/gitaly-process.ts";

/** Starts the node of another checkout, which must be built. */
export function startEarlierNode(checkout: string, dataDir: string, env: Readonly<Record<string, string>> = {}): GitalyProcess {
  const withOtherScript = 'node=$1; shift 2; exec "$node" "$0" "$@"';
  return startGitaly(dataDir, [], env, ["sh", "-c", withOtherScript, resolve(checkout, "cmd/gitaly/gitaly.js")]);
}
