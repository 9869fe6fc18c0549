import { existsSync } from "node:fs";
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { MemoryBudget, neverAborted, packageRoot } from "../base/index.ts";
import type { Logger, Metrics, Tracer } from "../observability/index.ts";
import { withoutHidden } from "../refs/index.ts";
import { type TaskDeps, TaskTracker } from "../tasks/index.ts";
import { uploadArchive } from "./archive/upload-archive.ts";
import { commandOutput } from "./command-output.ts";
import { DiffTreePool } from "./diffs/diff-tree-pool.ts";
import { parseConfig, setConfig } from "./directories/config.ts";
import { negotiatedFetch } from "./fetch/negotiated-fetch.ts";
import { UploadPack, type UploadPackLimits } from "./fetch/upload-pack.ts";
import { filterHistory } from "./filter-history.ts";
import type { Git } from "./git.ts";
import { GraphReader } from "./graph/graph-reader.ts";
import { CatfilePool } from "./objects/catfile-pool.ts";
import { ObjectDraft } from "./objects/object-draft.ts";
import { ObjectReader, peelTags } from "./objects/object-reader.ts";
import { fsck, historyBytes, holdsExactly, packHistory } from "./objects/reachable.ts";
import { TreeDepths } from "./objects/tree-depths.ts";
import { gc } from "./packing/gc.ts";
import { indexPackFile } from "./packing/pack-commands.ts";
import { Packer } from "./packing/packer.ts";
import { Cgroups, type CgroupsOptions } from "./processes/cgroups.ts";
import { DirectSpawner } from "./processes/direct-spawner.ts";
import { GitProgram } from "./processes/git-program.ts";
import { isAtLeast, programCheck, readGitVersion } from "./processes/git-version.ts";
import { HelperSpawner } from "./processes/helper-spawner.ts";
import { defaultProcessGateOptions, ProcessGate, type ProcessGateOptions } from "./processes/process-gate.ts";
import { runHook } from "./processes/run-hook.ts";
import type { Spawner } from "./processes/spawner.ts";
import { advertiseRefs } from "./protocol/ref-advertisement.ts";
import { checkTogether } from "./push/check-together.ts";
import { checkSeverities, fsckFlags, type Severity, storedFsckConfig, toleratedInImports } from "./push/fsck-flags.ts";
import { type PackLimits, Quarantine } from "./push/quarantine.ts";
import { ReceivePack, type ReceivePackLimits } from "./push/receive-pack.ts";
import { listRefs, writeSymbolicRef } from "./refs/list-refs.ts";
import { RefTransaction } from "./refs/ref-transaction.ts";
import { RemoteSession } from "./remote/remote-session.ts";
import { openSigner, type SignerOptions } from "./signing/signer.ts";

export interface GitOptions extends SignerOptions, ProcessGateOptions, UploadPackLimits, ReceivePackLimits, PackLimits {
  /** The git program: a path, or a name to search for in PATH. Default: `git`. */
  readonly binPath: string;
  /** Default: git runs in the node's own cgroup. */
  readonly cgroups?: CgroupsOptions | undefined;
  /** Pooled `cat-file` processes. Default: 32. */
  readonly maxCatfileProcesses: number;
  /** A pooled `cat-file` process ends after it was idle for this long. Default: 30 s. */
  readonly catfileIdleMs: number;
  /** Larger objects are not read. Default: 64 MiB. */
  readonly maxObjectBytes: number;
  /** Severities by fsck message id, for pushed objects and for repository checks. Default: git's own. */
  readonly fsck: { readonly pushedObjects: Readonly<Record<string, Severity>>; readonly storedObjects: Readonly<Record<string, Severity>> };
  /** A directory for small private files. Only this process may use it: it is emptied at start. Default: a new temporary directory. */
  readonly tempDir?: string;
  /** `auto` starts children from the helper process if it is built; `direct` starts them from this process. Default: `auto`. */
  readonly spawner: "auto" | "direct";
}

/** The options that a node uses unless it is configured otherwise. */
export const defaultGitOptions: GitOptions = {
  ...defaultProcessGateOptions,
  binPath: "git",
  maxRequestBytes: 134_217_728,
  maxCommandBytes: 33_554_432,
  maxPackBytes: 34_359_738_368,
  keepAliveMs: 5000,
  maxCatfileProcesses: 32,
  catfileIdleMs: 30_000,
  maxObjectBytes: 67_108_864,
  fsck: { pushedObjects: {}, storedObjects: {} },
  spawner: "auto",
};

export interface GitDeps extends TaskDeps {
  readonly metrics: Metrics;
  /** What buffered requests draw on. Default: no limit. */
  readonly memory?: MemoryBudget | undefined;
  /** Undefined if tracing is disabled. */
  readonly tracer?: Tracer | undefined;
}

/** Checks the git program and gets ready to run it. Disposing ends every child. Errors: `bad_config` if git is missing or too old, or a signing key is unusable. */
export async function createGit(options: Partial<GitOptions>, deps: GitDeps): Promise<Git> {
  const all: GitOptions = { ...defaultGitOptions, ...options };
  const logger = deps.logger.child({ part: "git" });
  const { clock, metrics, memory = new MemoryBudget() } = deps;
  const program = new GitProgram(all.binPath);
  const dir = await privateDir(all.tempDir);
  const spawner = createSpawner(all, dir, logger);
  const cgroups = all.cgroups && (await Cgroups.open(all.cgroups, { ...deps, logger }));
  const release = async () => {
    await spawner[Symbol.asyncDispose]();
    cgroups?.[Symbol.dispose]();
    await rm(dir, { recursive: true, force: true });
  };
  try {
    const gate = new ProcessGate(all, { clock, metrics, spawner, program, cgroups, tracer: deps.tracer });
    const version = await readGitVersion(gate, all.binPath, neverAborted);
    const signer = await openSigner({ ...all, dir }, { clock, gate }, neverAborted);
    const pool = new CatfilePool(
      { maxProcesses: all.maxCatfileProcesses, idleMs: all.catfileIdleMs, dir },
      { clock, metrics, gate, tasks: deps.tasks },
    );
    const uploadPack = new UploadPack(all, { gate, logger, memory });
    await checkSeverities(gate, [all.fsck.pushedObjects, all.fsck.storedObjects], neverAborted);
    const flagsFor = (severities: typeof toleratedInImports) =>
      fsckFlags({ ...severities, ...all.fsck.pushedObjects }, isAtLeast(version, [2, 44]));
    const { maxPackBytes, maxNewObjectBytes, maxCommandBytes, keepAliveMs } = all;
    const fsckByChecks = { strict: flagsFor({}), lenient: flagsFor(toleratedInImports) };
    const pushDeps = { gate, pool, treeDepths: new TreeDepths(), fsckFlags: fsckByChecks, maxPackBytes, maxNewObjectBytes };
    const objects = new ObjectReader(all.maxObjectBytes, pool);
    const diffs = new DiffTreePool({ gate, pool, clock, random: deps.random, tasks: deps.tasks });
    const draftRemovals = new TaskTracker("draft_removal", deps);
    const createDraft: Git["createDraft"] = (format) => ObjectDraft.create(dir, format, draftRemovals);
    const output: Git["output"] = (view, command, signal) => commandOutput({ gate, dir, diffs, createDraft }, view, command, signal);
    const graphs = new GraphReader(output);
    const packer = new Packer(gate);
    const remoteDeps = {
      gate,
      clock,
      dir,
      maxPackBytes,
      hasPorcelain: isAtLeast(version, [2, 41]),
      pinsAddresses: isAtLeast(version, [2, 37]),
    };
    const agent = `git/${version}`;
    return {
      version,
      checkProgram: programCheck(gate, program, all.binPath, version),
      cgroups,
      signer,
      packer,
      memory,
      maxPackBytes,
      get running() {
        return gate.running;
      },
      advertise: (view, service, gitProtocol, advertiseOptions) =>
        advertiseRefs(withoutHidden(view, advertiseOptions?.hideRefs), service, gitProtocol, agent, advertiseOptions),
      uploadPack: (view, body, uploadOptions) => uploadPack.serve(view, body, uploadOptions),
      negotiatedFetch: (view, stdin, fetchOptions) => negotiatedFetch(gate, all, view, stdin, fetchOptions),
      uploadArchive: (view, request, signal) => uploadArchive(gate, view, request, signal),
      receivePack: (body, { staysOpen }, signal) =>
        new ReceivePack(body, { staysOpen, maxCommandBytes, keepAliveMs, clock, memory }, signal),
      quarantine: (view, quarantineOptions, signal) => Quarantine.open(view, quarantineOptions, pushDeps, signal),
      checkTogether: (view, check, signal) => checkTogether(view, check, { ...pushDeps, packer }, signal),
      readObject: (view, revision, options, signal) => objects.read(view, revision, options, signal),
      readMany: (view, revisions, as, signal) => objects.readMany(view, revisions, as, signal),
      describeObject: (view, revision, options, signal) => objects.describe(view, revision, options, signal),
      createDraft,
      output,
      commitGraph: (view, request, signal) => graphs.read(view, request, signal),
      holdsExactly: (view, tips, signal) => holdsExactly(gate, view, tips, signal),
      historyBytes: (view, tips, signal) => historyBytes(gate, view, tips, signal),
      packHistory: (view, tips, into, signal) => packHistory(gate, view, tips, into, signal),
      indexPackFile: (packFile, objectFormat, signal) => indexPackFile(gate, packFile, objectFormat, signal),
      fsck: (view, signal, tolerance = "harmless") => fsck(gate, view, storedFsckConfig(tolerance, all.fsck), signal),
      peel: (view, oids, signal) => pool.with(view, signal, (catfile) => peelTags(catfile, oids, signal)),
      openRemote: (remote, base, signal) => RemoteSession.open(remote, base, remoteDeps, signal),
      filterHistory: (view, filter, signal) => filterHistory({ gate, dir }, view, filter, signal),
      gc: (directories, options, signal) => gc(gate, directories, options, signal),
      setConfig: (directories, change, signal) => setConfig(gate, directories, change, signal),
      runHook: (hook, signal) => runHook(gate, hook, signal),
      parseConfig: (text, signal) => parseConfig(gate, text, signal),
      listRefs: (directories, signal) => listRefs(gate, directories, signal),
      writeSymbolicRef: (directories, symbolicRef, signal) => writeSymbolicRef(gate, directories, symbolicRef, signal),
      startRefTransaction: (directories, mark, signal) => RefTransaction.start(gate, directories, mark, signal),
      [Symbol.asyncDispose]: async () => {
        await diffs[Symbol.asyncDispose]();
        await pool[Symbol.asyncDispose]();
        await release();
      },
    };
  } catch (error) {
    await release();
    throw error;
  }
}

/** An empty directory: files that a killed process left in `given` are removed. */
async function privateDir(given: string | undefined): Promise<string> {
  if (given === undefined) return await mkdtemp(join(tmpdir(), "gitaly-git-"));
  await rm(given, { recursive: true, force: true });
  await mkdir(given, { recursive: true, mode: 0o700 });
  return given;
}

function createSpawner(options: GitOptions, dir: string, logger: Logger): Spawner {
  const entryPath = helperEntry();
  if (options.spawner === "auto" && entryPath !== undefined) return new HelperSpawner({ entryPath, dir }, { logger });
  if (options.spawner === "auto") logger.info("spawn helper is not built; git children start from this process");
  return new DirectSpawner();
}

/** The built helper: beside this file, or in the package's build if this file runs from source. */
function helperEntry(): string | undefined {
  const beside = fileURLToPath(new URL("./processes/spawner-main.js", import.meta.url));
  return [beside, join(packageRoot, "dist", "src", "git", "processes", "spawner-main.js")].find((path) => existsSync(path));
}
