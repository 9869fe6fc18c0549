import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { pathToFileURL } from "node:url";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openClient } from "../../../src/cli/open-client.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { copyStore } from "../../../src/server/index.ts";
import { digestOfBytes, openStoreReader } from "../../../src/storage/index.ts";
import { type FakeCli, runFakeCli } from "./fake-cli.ts";

/** Runs `gitaly repo …` in this process against a node, with real access to backups. */
export function repoCommand(grpc: string, args: readonly string[], fake: FakeCli = {}): ReturnType<typeof runFakeCli> {
  const open = (url: string, signal: AbortSignal) =>
    openStoreReader(url, { clock: systemClock, random: systemRandom, metrics: noMetrics }, signal);
  const deps = { clock: systemClock, connect: openClient, openStoreReader: open, ...fake.deps };
  return runFakeCli(["repo", ...args, "--addr", `http://${grpc}`], { ...fake, deps });
}

/** Runs one pass between two directories, and returns the number of damaged objects in the source. */
export async function backUp(storeDir: string, backupDir: string): Promise<number> {
  const [from, to] = [pathToFileURL(storeDir).href, pathToFileURL(backupDir).href];
  return (await copyStore({ from, to, onProgress: () => {}, onDamaged: () => {} }, neverAborted)).damaged;
}

/** The digest of each file below a directory, by its relative path. */
export function digestsBelow(dir: string): Record<string, string> {
  const files = readdirSync(dir, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  const paths = files.map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(paths.map((path) => [relative(dir, path), digestOfBytes(readFileSync(path))]));
}
