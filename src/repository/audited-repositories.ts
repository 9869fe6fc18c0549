import {
  type ByteString,
  type Caller,
  displayText,
  type KnownRepository,
  type RepositoryName,
  unknownCaller,
  zoneText,
} from "../base/index.ts";
import type { CatalogCaller, CatalogToken } from "../catalog/index.ts";
import type { AuditEvent, AuditLog } from "../policy/audit/index.ts";
import type { ProtectionChange } from "../refs/index.ts";
import type { CustomHooks } from "./custom-hooks/custom-hooks.ts";
import type { BackupChoice, Generations } from "./generations.ts";
import type { ObjectPools } from "./object-pools.ts";
import type {
  CreateOptions,
  DraftOptions,
  ForkOptions,
  OpenOptions,
  Repositories,
  RepositoryCheck,
  RepositoryQuery,
  RepositoryWrite,
  StorageStatus,
} from "./repositories.ts";
import type { RepositoryInfo, RepositoryVersion } from "./repository-version.ts";
import { AuditedWrite } from "./write/audited-write.ts";

interface Change {
  readonly name: KnownRepository;
  readonly caller?: Caller | undefined;
  readonly details?: AuditEvent["details"];
}

/** Records every change to the repositories in the audit log, whatever its entry point. */
export class AuditedRepositories implements Repositories {
  readonly generations: Generations | undefined;
  readonly customHooks: CustomHooks;
  readonly objectPools: ObjectPools;
  readonly #repositories: Repositories;
  readonly #audit: AuditLog;

  constructor(repositories: Repositories, audit: AuditLog) {
    this.#repositories = repositories;
    this.#audit = audit;
    this.generations = repositories.generations && this.#audited(repositories.generations);
    const { customHooks, objectPools } = repositories;
    this.customHooks = {
      get: (name, signal) => customHooks.get(name, signal),
      set: (name, files, signal, caller) => this.#change({ name, caller }, () => customHooks.set(name, files, signal), signal),
    };
    this.objectPools = {
      holdObjects: objectPools.holdObjects,
      poolOf: (name, signal) => objectPools.poolOf(name, signal),
      link: (name, pool, signal, caller) => this.#change({ name, caller }, () => objectPools.link(name, pool, signal), signal),
      unlink: (name, signal, caller) => this.#change({ name, caller }, () => objectPools.unlink(name, signal), signal),
    };
  }

  get storages(): readonly StorageStatus[] {
    return this.#repositories.storages;
  }

  get checks(): readonly RepositoryCheck[] {
    return this.#repositories.checks;
  }

  open(name: RepositoryName, signal: AbortSignal, options?: OpenOptions): Promise<RepositoryVersion> {
    return this.#repositories.open(name, signal, options);
  }

  write(name: RepositoryName, signal: AbortSignal, caller = unknownCaller): Promise<RepositoryWrite> {
    return this.#auditedWrite(name, caller, this.#repositories.write(name, signal, caller));
  }

  draft(name: RepositoryName, options: DraftOptions, signal: AbortSignal, caller = unknownCaller): Promise<RepositoryWrite> {
    return this.#auditedWrite(name, caller, this.#repositories.draft(name, options, signal, caller));
  }

  exists(name: RepositoryName, signal: AbortSignal, options?: Pick<OpenOptions, "toWrite">): Promise<boolean> {
    return this.#repositories.exists(name, signal, options);
  }

  async create(name: RepositoryName, options: CreateOptions, signal: AbortSignal, caller?: Caller): Promise<void> {
    await this.#change({ name, caller }, () => this.#repositories.create(name, options, signal), signal);
  }

  async fork(source: RepositoryName, target: RepositoryName, options: ForkOptions, signal: AbortSignal, caller?: Caller): Promise<void> {
    const change = { name: target, caller, details: { source: source.relativePath } };
    await this.#change(change, () => this.#repositories.fork(source, target, options, signal), signal);
  }

  async setHead(name: RepositoryName, head: ByteString, signal: AbortSignal, caller?: Caller): Promise<void> {
    const change = { name, caller, details: { head: displayText(head) } };
    await this.#change(change, () => this.#repositories.setHead(name, head, signal), signal);
  }

  async setSymbolicRef(
    name: RepositoryName,
    ref: ByteString,
    target: ByteString | undefined,
    signal: AbortSignal,
    caller?: Caller,
  ): Promise<void> {
    const details = { symbolic_ref: displayText(ref), target: target && displayText(target) };
    await this.#change({ name, caller, details }, () => this.#repositories.setSymbolicRef(name, ref, target, signal), signal);
  }

  async setProtection(name: RepositoryName, change: ProtectionChange, signal: AbortSignal, caller?: Caller): Promise<void> {
    const [protect, unprotect] = [change.protect, change.unprotect].map((patterns) => displayText(patterns.join(" ")) || undefined);
    await this.#change(
      { name, caller, details: { protect, unprotect } },
      () => this.#repositories.setProtection(name, change, signal),
      signal,
    );
  }

  optimize(name: RepositoryName, options: { readonly all: boolean }, signal: AbortSignal): Promise<void> {
    return this.#repositories.optimize(name, options, signal);
  }

  async prune(name: RepositoryName, signal: AbortSignal, caller?: Caller): Promise<void> {
    await this.#change({ name, caller }, () => this.#repositories.prune(name, signal), signal);
  }

  async remove(name: RepositoryName, signal: AbortSignal, caller?: Caller, refsDigest?: string): Promise<void> {
    const id = await this.#idOf(name, signal);
    await this.#change({ name: { ...name, id }, caller }, () => this.#repositories.remove(name, signal, caller, refsDigest), signal);
  }

  list(query: RepositoryQuery, signal: AbortSignal, caller?: CatalogCaller): Promise<readonly RepositoryInfo[]> {
    return this.#repositories.list(query, signal, caller);
  }

  openToken(given: readonly string[]): CatalogToken | undefined {
    return this.#repositories.openToken(given);
  }

  awaitCatalogWrite(name: RepositoryName, token: CatalogToken, signal: AbortSignal): Promise<void> {
    return this.#repositories.awaitCatalogWrite(name, token, signal);
  }

  #audited(generations: Generations): Generations {
    return {
      storedPaths: (signal) => generations.storedPaths(signal),
      idOf: (name, signal) => generations.idOf(name, signal),
      history: (name, from, limit, signal) => generations.history(name, from, limit, signal),
      open: (name, generation, signal) => generations.open(name, generation, signal),
      check: (name, options, signal, caller) => {
        const check = () => generations.check(name, options, signal);
        return options.repair ? this.#change({ name, caller }, check, signal) : check();
      },
      checkCopies: (name, request, signal) => generations.checkCopies(name, request, signal),
      restore: (name, choice, signal, caller) => {
        const restore = () => generations.restore(name, choice, signal);
        return choice.isDryRun ? restore() : this.#change({ name, caller, details: restoreDetails(choice) }, restore, signal);
      },
      restoreFromBackup: (name, choice, signal, caller) => {
        const restore = () => generations.restoreFromBackup(name, choice, signal);
        const details = { ...restoreDetails(choice), source: choice.sourcePath, include_purged: choice.includesPurged ? "yes" : undefined };
        return choice.isDryRun ? restore() : this.#change({ name, caller, details }, restore, signal);
      },
      collect: (name, options, signal, caller) => this.#change({ name, caller }, () => generations.collect(name, options, signal), signal),
      purge: (name, request, signal, caller) => this.#change({ name, caller }, () => generations.purge(name, request, signal), signal),
      purgeCache: (relativePath, signal) => generations.purgeCache(relativePath, signal),
      setExpiry: (name, expiresAtMs, signal, caller) => {
        const details = { expires_at: expiresAtMs === 0 ? "never" : new Date(expiresAtMs).toISOString() };
        return this.#change({ name, caller, details }, () => generations.setExpiry(name, expiresAtMs, signal), signal);
      },
      setPlacement: (name, change, signal, caller) => {
        const { replicas, zone } = change;
        const details = { ...(replicas !== undefined && { replicas }), ...(zone && { zone: zoneText(zone) || "any" }) };
        return this.#change({ name, caller, details }, () => generations.setPlacement(name, change, signal), signal);
      },
    };
  }

  async #auditedWrite(name: RepositoryName, caller: Caller, beginning: Promise<RepositoryWrite>): Promise<RepositoryWrite> {
    const event = { access: "write", caller, repository: name } as const;
    try {
      return new AuditedWrite(await beginning, event, this.#audit);
    } catch (error) {
      this.#audit.write({ ...event, error });
      throw error;
    }
  }

  async #change<T>({ name, caller = unknownCaller, details }: Change, work: () => Promise<T>, signal: AbortSignal): Promise<T> {
    const event = { access: "write", caller, repository: name, ...(details && { details }) } as const;
    let result: T;
    try {
      result = await work();
    } catch (error) {
      this.#audit.write({ ...event, error });
      throw error;
    }
    this.#audit.write({ ...event, repository: { ...name, id: name.id ?? (await this.#idOf(name, signal)) } });
    return result;
  }

  /** Standalone repositories have no id. */
  async #idOf(name: RepositoryName, signal: AbortSignal): Promise<string | undefined> {
    if (!this.generations) return undefined;
    try {
      await using version = await this.#repositories.open(name, signal);
      return version.repoId;
    } catch {
      return undefined;
    }
  }
}

function restoreDetails({ generation, names }: Pick<BackupChoice, "generation" | "names">): AuditEvent["details"] {
  return { generation, ...(names && { refs: displayText(names.join(" ").slice(0, 4096)) }) };
}
