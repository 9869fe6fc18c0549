import { existsSync, mkdirSync, readdirSync, readFileSync, realpathSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { crc32, errnoOf, findCgroupHierarchy, identifyProcess, isRunning } from "../../base/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import { type KernelFiles, kernelFiles } from "./kernel-files.ts";

/** The limits of one cgroup. 0 sets no limit. */
interface CgroupLimits {
  readonly memoryBytes: number;
  readonly cpuShares: number;
  /** CPU time per 100 ms. */
  readonly cpuQuotaUs: number;
}

/** Gitaly's `[cgroups]`. The limits are those of the parent, which holds all repository cgroups. */
export interface CgroupsOptions extends CgroupLimits {
  readonly mountpoint: string;
  readonly hierarchyRoot: string;
  readonly repositories: CgroupLimits & { readonly count: number; readonly maxCgroupsPerRepo: number };
}

export interface CgroupsDeps extends TaskDeps {
  /** Default: this machine's. */
  readonly kernel?: KernelFiles;
}

/** A mounted hierarchy: cgroup v1 has one per controller, v2 one for all. */
interface Hierarchy {
  /** The directory that the operator has delegated to the node's user. */
  readonly root: string;
  /** The controller of a v1 hierarchy; "" in v2. */
  readonly name: string;
  /** What `cgroup.subtree_control` must enable. Empty in v1. */
  readonly controllers: readonly string[];
  /** The control files that set these limits, with their values. */
  readonly settings: (limits: CgroupLimits) => Readonly<Record<string, string | false>>;
}

const periodUs = 100_000;
const verifyIntervalMs = 60_000;

/** The cgroups of git's processes, in Gitaly's layout: `HIERARCHY_ROOT/gitaly-PID/repos-N`. */
export class Cgroups implements Disposable {
  /** Repairs and verifies the cgroups, which a service manager or an operator may have changed. */
  readonly task: PeriodicTask;
  readonly #options: CgroupsOptions;
  readonly #deps: CgroupsDeps;
  readonly #kernel: KernelFiles;
  readonly #hierarchies: readonly Hierarchy[];
  readonly #parent = `gitaly-${process.pid}`;
  readonly #created = new Set<number>();
  /** Restores the hierarchy's roots. systemd cannot start a process in a cgroup that still has controllers enabled for its children. */
  readonly #undo: (() => void)[] = [];
  #isInUse = false;
  #problem = "";

  private constructor(options: CgroupsOptions, deps: CgroupsDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#kernel = deps.kernel ?? kernelFiles;
    this.#hierarchies = hierarchiesOf(options);
    this.task = new PeriodicTask({ name: "cgroups", intervalMs: verifyIntervalMs, work: () => this.#verify() }, deps);
  }

  /** Creates the cgroups and proves that a process arrives in them. If none does, see `problem`. Undefined if `count` is 0. */
  static async open(options: CgroupsOptions, deps: CgroupsDeps): Promise<Cgroups | undefined> {
    if (options.repositories.count === 0) return undefined;
    const cgroups = new Cgroups(options, deps);
    await cgroups.#verify();
    return cgroups;
  }

  /** Why the limits may not apply; "" if they do. */
  get problem(): string {
    return this.#problem;
  }

  /** Whether new processes join the cgroups. */
  get isInUse(): boolean {
    return this.#isInUse;
  }

  /** The `cgroup.procs` files into which a process for `repository` writes its id. */
  procsFiles(repository: string): readonly string[] {
    if (!this.#isInUse) return [];
    const { count, maxCgroupsPerRepo } = this.#options.repositories;
    const index = (crc32(Buffer.from(repository)) + this.#deps.random.int(Math.max(1, maxCgroupsPerRepo))) % count;
    try {
      this.#create(index);
      return this.#procsFiles(index);
    } catch (error) {
      this.#report(`repositories share one cgroup, because another cannot be created: ${messageOf(error)}`);
      return this.#procsFiles(0);
    }
  }

  /** Lets later processes run outside of the cgroups, instead of failing too, until these are repaired. */
  noteFailedJoin(stderr: string): void {
    this.#isInUse = false;
    this.#report(`${noEffect}: ${stderr.trim().replaceAll("\n", "; ")}`);
    this.task.wake(1000);
  }

  /** Removes the cgroups. Their processes must have ended. */
  [Symbol.dispose](): void {
    for (const { root } of this.#hierarchies) removeCgroup(join(root, this.#parent));
    for (const undo of this.#undo.splice(0)) {
      try {
        undo();
      } catch {
        // The kernel refuses while another node has cgroups there.
      }
    }
  }

  /** A failure does not end their use: the test process also fails in a cgroup that has reached its limit. */
  async #verify(): Promise<void> {
    try {
      this.#created.clear();
      for (const hierarchy of this.#hierarchies) this.#createParent(hierarchy);
      this.#create(0);
      await this.#proveArrival();
      if (this.#problem !== "") this.#deps.logger.info("cgroups limit git's processes again");
      this.#isInUse = true;
      this.#problem = "";
    } catch (error) {
      this.#report(`${this.#isInUse ? "[cgroups] cannot be verified" : noEffect}: ${messageOf(error)}; ${this.#remedy()}`);
    }
  }

  #report(problem: string): void {
    if (problem !== this.#problem) this.#deps.logger.warn("cgroups do not limit git's processes as configured", { problem });
    this.#problem = problem;
  }

  /** Creating cgroups proves nothing: in v2, a move also needs write access to the common ancestor of the old and the new cgroup. */
  async #proveArrival(): Promise<void> {
    const cgroups = await this.#kernel.cgroupsOfChild(this.#procsFiles(0));
    const mounts = this.#kernel.read("/proc/self/mountinfo") ?? "";
    for (const { root, name } of this.#hierarchies) {
      const wanted = realpathSync(join(root, this.#parent, "repos-0"));
      // A hierarchy can be mounted several times.
      const found = mounts.split("\n").flatMap((mount) => findCgroupHierarchy(name, cgroups, mount) ?? []);
      if (!found.some(({ mountPoint, path }) => join(mountPoint, path) === wanted))
        throw new Error(`a process did not arrive in ${wanted}`);
    }
  }

  #remedy(): string {
    if (this.#hierarchies.some(({ name }) => name !== "")) return "the node's user must own cgroups.hierarchy_root in each controller";
    const own = /^0::(.*)$/m.exec(this.#kernel.read("/proc/self/cgroup") ?? "")?.[1] ?? "unknown";
    return `cgroups.hierarchy_root must be delegated to the node's user (systemd: Delegate=yes) and contain the node, whose cgroup is ${own}`;
  }

  #procsFiles(index: number): readonly string[] {
    return this.#hierarchies.map(({ root }) => join(root, this.#parent, `repos-${index}`, "cgroup.procs"));
  }

  #createParent({ root, controllers, settings }: Hierarchy): void {
    const isNew = !existsSync(root);
    createCgroup(root, {});
    if (isNew) this.#undo.push(() => rmdirSync(root));
    removeAbandoned(root);
    const enabled = controllers.map((name) => `+${name}`).join(" ");
    if (enabled !== "") {
      const available = this.#kernel.read(join(root, "cgroup.controllers"))?.split(/\s+/);
      const missing = controllers.find((name) => !available?.includes(name));
      if (missing !== undefined) throw new Error(`the ${missing} controller is not available in ${root}`);
      const control = join(root, "cgroup.subtree_control");
      if (vacate(root)) this.#undo.push(() => writeFileSync(control, enabled.replaceAll("+", "-")));
      writeFileSync(control, enabled);
    }
    createCgroup(join(root, this.#parent), { ...settings(this.#options), "cgroup.subtree_control": enabled });
  }

  #create(index: number): void {
    if (this.#created.has(index)) return;
    for (const { root, settings } of this.#hierarchies) {
      createCgroup(join(root, this.#parent, `repos-${index}`), settings(this.#options.repositories));
    }
    this.#created.add(index);
  }
}

const noEffect = "[cgroups] has no effect";

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}

/**
 * In v2, a cgroup with processes of its own cannot enable controllers for its children. If the node was started in `root`, as by systemd,
 * this moves it to a leaf, together with what else was started there, such as a container's init. Returns whether it did.
 */
function vacate(root: string): boolean {
  // The machine's root cgroup lacks this file, and is exempt from the rule.
  if (!existsSync(join(root, "cgroup.type"))) return false;
  const pids = readFileSync(join(root, "cgroup.procs"), "utf8").split("\n");
  if (!pids.includes(`${process.pid}`)) return false;
  const leaf = join(root, "node");
  createCgroup(leaf, {});
  // A process of another PID namespace is listed as 0.
  for (const pid of pids.filter((text) => Number(text) > 0)) {
    try {
      writeFileSync(join(leaf, "cgroup.procs"), `${pid}\n`, { flag: "a" });
    } catch (error) {
      if (errnoOf(error) !== "ESRCH") throw error;
    }
  }
  return true;
}

/** Only controllers with a limit are used, so the others need not be delegated. */
function hierarchiesOf(options: CgroupsOptions): readonly Hierarchy[] {
  const { mountpoint, hierarchyRoot, repositories } = options;
  const levels = [options, repositories];
  const used = [
    ...(levels.some(({ cpuShares, cpuQuotaUs }) => cpuShares > 0 || cpuQuotaUs > 0) ? (["cpu"] as const) : []),
    ...(levels.some(({ memoryBytes }) => memoryBytes > 0) ? (["memory"] as const) : []),
  ];
  if (existsSync(join(mountpoint, "cgroup.controllers"))) {
    return [{ root: join(mountpoint, hierarchyRoot), name: "", controllers: used, settings: v2Settings }];
  }
  return used.map((name) => ({ root: join(mountpoint, name, hierarchyRoot), name, controllers: [], settings: v1Settings[name] }));
}

const v1Settings: Readonly<Record<"cpu" | "memory", Hierarchy["settings"]>> = {
  cpu: ({ cpuShares, cpuQuotaUs }) => ({
    "cpu.shares": cpuShares > 0 && `${cpuShares}`,
    "cpu.cfs_period_us": cpuQuotaUs > 0 && `${periodUs}`,
    "cpu.cfs_quota_us": cpuQuotaUs > 0 && `${cpuQuotaUs}`,
  }),
  memory: ({ memoryBytes }) => ({ "memory.limit_in_bytes": memoryBytes > 0 && `${memoryBytes}` }),
};

const v2Settings: Hierarchy["settings"] = ({ memoryBytes, cpuShares, cpuQuotaUs }) => ({
  "memory.max": memoryBytes > 0 && `${memoryBytes}`,
  // Shares of 2 to 262,144 become weights of 1 to 10,000, as in Gitaly.
  "cpu.weight": cpuShares > 0 && `${1 + Math.floor((Math.max(0, cpuShares - 2) * 9999) / 262_142)}`,
  "cpu.max": cpuQuotaUs > 0 && `${cpuQuotaUs} ${periodUs}`,
});

/** Does not create missing ancestors, which would lack their limits. */
function createCgroup(dir: string, settings: Readonly<Record<string, string | false>>): void {
  try {
    if (!existsSync(dir)) mkdirSync(dir);
  } catch (error) {
    // Another node shares the hierarchy's root.
    if (errnoOf(error) !== "EEXIST") throw error;
  }
  for (const [file, value] of Object.entries(settings)) if (value) writeFileSync(join(dir, file), value);
}

/** Removes what killed nodes have left. */
function removeAbandoned(root: string): void {
  for (const name of readdirSync(root)) {
    const pid = /^gitaly-(\d+)$/.exec(name)?.[1];
    if (pid !== undefined && !isRunning(identifyProcess(Number(pid)))) removeCgroup(join(root, name));
  }
}

function removeCgroup(dir: string): void {
  try {
    for (const name of readdirSync(dir)) if (name.startsWith("repos-")) rmdirSync(join(dir, name));
    rmdirSync(dir);
  } catch {
    // It is missing or still has a process. The next start tries again.
  }
}
