import { existsSync, mkdirSync, readdirSync, rmdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { crc32, identifyProcess, isRunning, type Random } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";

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

export interface CgroupsDeps {
  readonly random: Random;
  readonly logger: Logger;
}

/** A mounted hierarchy: cgroup v1 has one per controller, v2 one for all. */
interface Hierarchy {
  /** The directory that the operator has delegated to the node's user. */
  readonly root: string;
  /** For `cgroup.subtree_control`. Undefined in v1. */
  readonly controllers?: string;
  /** The control files that set these limits, with their values. */
  readonly settings: (limits: CgroupLimits) => Readonly<Record<string, string | false>>;
}

const periodUs = 100_000;

/** The cgroups of git's processes, in Gitaly's layout: `HIERARCHY_ROOT/gitaly-PID/repos-N`. */
export class Cgroups implements Disposable {
  readonly #options: CgroupsOptions;
  readonly #deps: CgroupsDeps;
  readonly #hierarchies: readonly Hierarchy[];
  readonly #parent = `gitaly-${process.pid}`;
  readonly #created = new Set<number>();

  private constructor(options: CgroupsOptions, deps: CgroupsDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#hierarchies = hierarchiesOf(options);
  }

  /** Creates the parent and the first repository cgroup. Undefined if `count` is 0, or with a warning if the system refuses. */
  static open(options: CgroupsOptions, deps: CgroupsDeps): Cgroups | undefined {
    if (options.repositories.count === 0) return undefined;
    const cgroups = new Cgroups(options, deps);
    try {
      cgroups.#createParent();
      cgroups.#create(0);
      return cgroups;
    } catch (error) {
      deps.logger.warn("cannot create cgroups; [cgroups] has no effect", { error });
      cgroups[Symbol.dispose]();
      return undefined;
    }
  }

  /** The `cgroup.procs` files into which a process for `repository` writes its id. */
  procsFiles(repository: string): readonly string[] {
    const { count, maxCgroupsPerRepo } = this.#options.repositories;
    const index = (crc32(Buffer.from(repository)) + this.#deps.random.int(Math.max(1, maxCgroupsPerRepo))) % count;
    try {
      this.#create(index);
      return this.#procsFiles(index);
    } catch (error) {
      this.#deps.logger.warn("cannot create a repository cgroup; using the first", { error });
      return this.#procsFiles(0);
    }
  }

  /** Removes the cgroups. Their processes must have ended. */
  [Symbol.dispose](): void {
    for (const { root } of this.#hierarchies) removeCgroup(join(root, this.#parent));
  }

  #procsFiles(index: number): readonly string[] {
    return this.#hierarchies.map(({ root }) => join(root, this.#parent, `repos-${index}`, "cgroup.procs"));
  }

  #createParent(): void {
    for (const { root, controllers, settings } of this.#hierarchies) {
      const parent = join(root, this.#parent);
      if (!existsSync(root)) mkdirSync(root);
      removeAbandoned(root);
      if (controllers) writeFileSync(join(root, "cgroup.subtree_control"), controllers);
      createCgroup(parent, { ...settings(this.#options), "cgroup.subtree_control": controllers ?? false });
    }
  }

  #create(index: number): void {
    if (this.#created.has(index)) return;
    for (const { root, settings } of this.#hierarchies) {
      createCgroup(join(root, this.#parent, `repos-${index}`), settings(this.#options.repositories));
    }
    this.#created.add(index);
  }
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
    return [{ root: join(mountpoint, hierarchyRoot), controllers: used.map((name) => `+${name}`).join(" "), settings: v2Settings }];
  }
  return used.map((name) => ({ root: join(mountpoint, name, hierarchyRoot), settings: v1Settings[name] }));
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

function createCgroup(dir: string, settings: Readonly<Record<string, string | false>>): void {
  mkdirSync(dir, { recursive: true });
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
