import { systemClock, systemRandom } from "../../../src/base/index.ts";
import type { CliDeps } from "../../../src/cli/index.ts";
import { openClient } from "../../../src/cli/open-client.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { openStoreReader } from "../../../src/storage/index.ts";
import { runFakeCli } from "./fake-cli.ts";

const deps: Partial<CliDeps> = {
  clock: systemClock,
  connect: openClient,
  openStoreReader: (url, signal) => openStoreReader(url, { clock: systemClock, random: systemRandom, metrics: noMetrics }, signal),
};

/** Runs a `gitaly` command against the node at `grpc` in this process, which saves a program's start. It can read no local file. */
export function nodeCommand(
  grpc: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<{ code: number; stdout: string; stderr: string }> {
  return runFakeCli([...args, "--addr", `http://${grpc}`], { env, deps });
}

/** Runs {@link nodeCommand} with `--json` and parses its output. Rejects with its stderr if it fails. */
export async function nodeCommandJson<T>(grpc: string, args: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<T> {
  const { code, stdout, stderr } = await nodeCommand(grpc, [...args, "--json"], env);
  if (code !== 0) throw new Error(`gitaly ${args.join(" ")} failed with ${code}: ${stderr}`);
  return JSON.parse(stdout) as T;
}
