import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { abortable, CodedError, neverAborted, ProcessKeepAlive, startDeadline, systemClock, systemRandom } from "../base/index.ts";
import { locateBinaries } from "../catalog/index.ts";
import { checkNotMovedFrom, hasClusterId, memoryOf } from "../cluster/index.ts";
import { type Config, defaultDataDir, type StorageDirectory } from "../config/index.ts";
import { createLoadBalancer, serverNames } from "../db/index.ts";
import { Cgroups, type CgroupsOptions, createGit } from "../git/index.ts";
import { ScriptFinder } from "../hooks/index.ts";
import { checkSignedUrl, openObjectStore, publicEndpointProblem, redactStoreUrl, selfTestStore } from "../objectstore/index.ts";
import { type Logger, noMetrics, silentLogger } from "../observability/index.ts";
import { admitCopy, readStoreIdentity, type UnservedCopy } from "../storage/index.ts";
import { checkAuthentication } from "./check-authentication.ts";
import { checkMembership } from "./check-membership.ts";
import { problemWithStorage } from "./check-storages.ts";
import { checkAuditFile, checkHooks } from "./checks/check-files.ts";
import { checkTls, expectedTlsHosts, usesTls } from "./checks/check-tls.ts";
import { type Finding, runCheck, withCauses } from "./checks/run-check.ts";
import { checkStoreAccess } from "./checks/store-check.ts";
import { withoutUserInfo } from "./database/open-database.ts";
import { describeAccess, describeHttpAccess } from "./describe-access.ts";

/** The result of one check. */
export interface CheckResult {
  readonly name: string;
  readonly ok: boolean;
  /** What the check found. If it failed: what is wrong and what to do about it. */
  readonly message: string;
  /** The check is ok, but its message needs an operator's attention. */
  readonly note?: boolean;
}

const parts = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics };
const checkTimeoutMs = 15_000;

/**
 * Checks git, and the storages or the object store, the database servers and the join addresses, for a node with this configuration,
 * without starting one. Also reports who has access to it.
 */
export async function* runChecks(config: Config): AsyncGenerator<CheckResult> {
  yield await check("git", () => checkGit(config));
  const { cgroups } = config.git;
  if (cgroups?.repositories.count) yield await check("cgroups", () => checkCgroups(cgroups));
  for (const storage of config.storages) yield checkStorage(storage);
  if (config.storages.length === 0) {
    yield await check("object_storage", () => checkStore(config));
    yield await check("database", (signal) => checkDatabase(config, signal));
    yield await check("membership", (signal) => checkMembership(config, parts, signal));
  }
  for (const access of describeAccess(config)) yield { ...access, ok: true };
  yield* checkAuthentication(config);
  yield await check("http_access", () => describeHttpAccess(config));
  if (usesTls(config)) yield await check("tls", () => checkTls(config, expectedTlsHosts(config), systemClock.now()));
  const {
    hooks,
    audit: { file: auditFile },
  } = config;
  if (hooks.customHooksDir !== undefined) yield await check("hooks", (signal) => abortable(checkHooks(new ScriptFinder(hooks)), signal));
  if (auditFile !== undefined) yield await check("audit_log", (signal) => abortable(checkAuditFile(auditFile), signal));
}

async function check(name: string, run: (signal: AbortSignal) => Promise<Finding | string>): Promise<CheckResult> {
  using deadline = startDeadline(systemClock, checkTimeoutMs, neverAborted);
  // The deadline's timer alone would let the process end without a result.
  using keepAlive = new ProcessKeepAlive();
  keepAlive.ref();
  return await runCheck(name, () => run(deadline.signal));
}

function checkStorage(storage: StorageDirectory): CheckResult {
  const problem = problemWithStorage(storage);
  return { name: `storage ${storage.name}`, ok: problem === undefined, message: problem ?? storage.path };
}

async function checkGit(config: Config): Promise<string> {
  await using git = await createGit({ ...config.git, cgroups: undefined, spawner: "direct" }, parts).catch((cause: unknown) => {
    const { key, path } = CodedError.is(cause) ? cause.fields : {};
    throw typeof key === "string" && typeof path === "string" ? new Error(`${key} = ${path}`, { cause }) : cause;
  });
  return `version ${git.version}`;
}

async function checkCgroups(options: CgroupsOptions): Promise<string> {
  using cgroups = await Cgroups.open(options, parts);
  if (cgroups?.problem) throw new CodedError("failed_precondition", cgroups.problem);
  return `a process arrives in its cgroup below ${options.hierarchyRoot}`;
}

async function checkStore(config: Config): Promise<Finding> {
  const dataDir = config.dataDir ?? defaultDataDir(process.env);
  const url = config.objectStorage.url ?? pathToFileURL(join(dataDir, "objects")).href;
  await using store = await openObjectStore(url, parts, { create: !hasClusterId(dataDir) }).catch((cause: unknown) => {
    throw new Error(redactStoreUrl(url), { cause });
  });
  const storeDeps = { clock: systemClock, random: systemRandom, store };
  // The self-test has its own deadline, after which it reports the store's last error.
  const health = await selfTestStore(storeDeps, { selfTestTimeoutMs: checkTimeoutMs }, neverAborted);
  if (health.state !== "proven") {
    throw new CodedError(health.code ?? "failed_precondition", `${redactStoreUrl(url)} is ${health.state}: ${health.message}`);
  }
  using deadline = startDeadline(systemClock, checkTimeoutMs);
  // Refuses what a node refuses: an unfinished copy, a backup, the wrong key layout, or the store that it has moved from.
  const admit = (copy: UnservedCopy, signal: AbortSignal) => admitCopy(copy, memoryOf(dataDir, copy.sourceId), storeDeps, signal);
  const identity = await readStoreIdentity({ ...storeDeps, admit }, deadline.signal);
  if (identity) checkNotMovedFrom(dataDir, identity.clusterId);
  const skew = await checkStoreAccess(storeDeps, deadline.signal);
  const isPublic = config.objectStorage.publicUrl !== undefined;
  const problem = health.warning ?? (isPublic ? publicEndpointProblem(store) : "");
  if (problem !== "") throw new CodedError("failed_precondition", problem);
  // On Google and Azure, signing can need a role of its own, and a store's policy can refuse a URL that was signed without an error.
  if (config.lfs.signedUrls || isPublic) await checkSignedUrl(storeDeps, deadline.signal);
  const proven = `${redactStoreUrl(url)} creates only once, reads what was written and lists in order`;
  return skew === undefined ? { message: proven } : { message: `${proven}, but ${skew}`, note: true };
}

async function checkDatabase(config: Config, signal: AbortSignal): Promise<string> {
  const { url, replicas } = config.database;
  if (url === undefined) {
    // A joining node takes the cluster's database.
    if (config.joinAddrs.length === 0) await locateBinaries();
    return "embedded";
  }
  const roles: string[] = [];
  for (const [server, wanted] of [[url, "primary"] as const, ...replicas.map((replica) => [replica, "replica"] as const)]) {
    const name = withoutUserInfo(server);
    const role = await roleOf(server, signal).catch((cause: unknown) => {
      throw new Error(name, { cause });
    });
    if (role !== wanted) throw new CodedError("failed_precondition", `${name} is a ${role} and configured as the ${wanted}`);
    roles.push(`${name} is the ${role}`);
  }
  return [...roles, ...(await checkDatabaseTopology(config))].join(", ");
}

/** Checks the servers as one database. Describes those that discovery found, and those that reject the WAL functions. */
async function checkDatabaseTopology({ database: { url, replicas, discovery, balancer } }: Config): Promise<string[]> {
  if (url === undefined || (discovery === undefined && replicas.length === 0)) return [];
  let failure: { readonly error: unknown } | undefined;
  const notes: string[] = [];
  const logger: Logger = {
    ...silentLogger,
    warn: (message, { event, host, error } = {}) => {
      if (event === "service_discovery_failure") failure = { error };
      if (event === "no_wal_position") notes.push(`${String(host)}: ${message} (${withCauses(error)})`);
    },
  };
  await using database = await createLoadBalancer(
    { ...balancer, primary: url, replicas, ...(discovery && { discovery }) },
    { clock: systemClock, random: systemRandom, logger },
  );
  if (failure) throw new Error("database.discovery", { cause: failure.error });
  const known = new Set(serverNames(url, replicas));
  const unfit = database.status.find(({ host, role }) => known.has(host) && role === "none");
  if (unfit) throw new CodedError("failed_precondition", `${unfit.host} is not used: ${unfit.reason}`);
  const found = database.status
    .filter(({ host }) => !known.has(host))
    .map(({ host, role, usable, reason }) => `${host} is found and ${usable ? `a ${role}` : `not usable: ${reason}`}`);
  return [...found, ...notes];
}

async function roleOf(server: string, signal: AbortSignal): Promise<"primary" | "replica"> {
  await using database = await createLoadBalancer({ primary: server, replicas: [] }, parts);
  const { rows } = await database.query<{ recovery: boolean }>("SELECT pg_is_in_recovery() AS recovery", [], { signal });
  return rows[0]?.recovery ? "replica" : "primary";
}
