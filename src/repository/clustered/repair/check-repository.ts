import { CodedError } from "../../../base/index.ts";
import { artifactsOf, type CheckOptions, type Findings, type Generation, mergeFindings } from "../../../storage/index.ts";
import type { CheckResult } from "../../generations.ts";
import type { Attachments } from "../attachments/attachments.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "../read/clustered-version.ts";
import { type CopyHolder, CopyHolders } from "./copy-holders.ts";
import { checkLocalCopies } from "./local-copies.ts";
import { checkArtifacts, type RepairArtifactsDeps } from "./repair-artifacts.ts";

export interface CheckRepositoryDeps extends ClusteredVersionDeps {
  readonly storage: RepairArtifactsDeps["storage"];
  readonly attachments: Pick<Attachments, "check">;
  /** `self` is the name of this node. */
  readonly cluster: { readonly self: string };
  /** The other live nodes. Default: none. */
  readonly peers?: () => readonly CopyHolder[];
}

/** Checks a repository in the store and on this node, and repairs the store from the copies of all nodes. See `Generations.check`. */
export async function checkRepository(
  path: string,
  options: CheckOptions,
  deps: CheckRepositoryDeps,
  signal: AbortSignal,
): Promise<CheckResult> {
  const own: CopyHolder = { name: deps.cluster.self, checkCopies: (at, request, limited) => checkLocalCopies(at, request, deps, limited) };
  const nodes = new CopyHolders(path, own, deps.peers?.() ?? [], deps.clock);
  // First, because reading the repository replaces the record that a node knows.
  const records = await checkNewestRecords(path, options, nodes, deps, signal);
  const newest = await deps.storage.repair.storedNewest(path, signal);
  const nothingChecked = { repairedFiles: 0, generations: 0, artifacts: 0 };
  let result: CheckResult;
  if (newest && "problems" in newest) result = { ...nothingChecked, ...mergeFindings([records, newest]) };
  else if (newest?.state === "live") {
    // Damage that keeps the size shows only in the content, and a repair must find it.
    const checked = await checkLive(newest, { ...options, content: options.content || options.repair }, nodes, deps, signal);
    result = { ...checked, ...mergeFindings([records, checked]) };
  } else if (records.problems.length + records.repairs.length > 0) result = { ...nothingChecked, ...records };
  else throw new CodedError("repository_not_found", "repository not found", { relativePath: path });
  // A peer that did not respond may be the only one that knows of a lost record.
  return { ...result, problems: [...result.problems, ...nodes.failures(result.problems.length > 0)] };
}

async function checkNewestRecords(
  path: string,
  { repair, backup }: CheckOptions,
  nodes: CopyHolders,
  { storage }: CheckRepositoryDeps,
  signal: AbortSignal,
): Promise<Findings> {
  const fromNodes = await nodes.checkRecords(repair, signal);
  if (!backup) return fromNodes;
  const fromBackup = await storage.repair.restoreNewestRecords(path, backup, signal);
  if (fromBackup.repairs.length === 0) return mergeFindings([fromNodes, fromBackup]);
  // The nodes catch up with the copied records, and report only what is still wrong.
  return mergeFindings([{ ...fromNodes, problems: [] }, fromBackup, await nodes.checkRecords(repair, signal)]);
}

async function checkLive(
  newest: Generation,
  options: CheckOptions,
  nodes: CopyHolders,
  deps: CheckRepositoryDeps,
  signal: AbortSignal,
): Promise<CheckResult> {
  const checked = await deps.storage.repair.check(newest, options, signal);
  const artifacts = await checkArtifacts(newest, options, nodes, deps, signal);
  const stored = mergeFindings([checked, artifacts, await deps.attachments.check(newest, options.backup, signal)]);
  const counts = { generations: checked.generations, artifacts: artifactsOf(newest).length };
  try {
    const { fsckFindings, repairedFiles } = await checkLocal(artifacts.generation, deps, signal);
    return { ...counts, ...stored, problems: [...stored.problems, ...fsckFindings], repairedFiles };
  } catch (error) {
    if (signal.aborted) throw error;
    // Without `content`, only the download shows a damaged artifact.
    if (!options.content && CodedError.is(error, "corrupt"))
      return await checkLive(newest, { ...options, content: true }, nodes, deps, signal);
    // Git cannot check a repository of which the store has lost something. The problems say what.
    if (stored.problems.length === 0) throw error;
    return { ...counts, ...stored, repairedFiles: 0 };
  }
}

/** Replaces damaged files of this node, and runs `git fsck`. */
async function checkLocal(
  newest: Generation,
  deps: CheckRepositoryDeps,
  signal: AbortSignal,
): Promise<{ fsckFindings: readonly string[]; repairedFiles: number }> {
  await using pin = await deps.cache.acquireGeneration(newest, signal);
  const repairedFiles = await deps.cache.reportDamage(pin, signal);
  const fsckOutput = await new ClusteredVersion(pin, deps).read((view) => deps.git.fsck(view, signal, "accepted"), signal);
  const lines = fsckOutput.split("\n").filter((line) => line !== "");
  // Git also prints warnings and notices when it fails. They are not problems.
  const errors = lines.filter((line) => !/^(?:warning|notice)\b/.test(line));
  return { fsckFindings: errors.length > 0 ? errors : lines, repairedFiles };
}
