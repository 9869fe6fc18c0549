import { readdir, stat } from "node:fs/promises";
import { dirname, join, sep } from "node:path";
import { errnoOf } from "../base/index.ts";
import { findScriptDefect } from "../git/index.ts";
import { findMisplacedScripts, findScripts, type Listing, listIfPresent, type ScriptFiles, unreadableHooks } from "./script-files.ts";

export interface ScriptFinderOptions {
  /** The directory with the server hooks of all repositories. */
  readonly customHooksDir: string | undefined;
  /** Whether the operator has not named it, so that it need not exist. Default false. */
  readonly customHooksDirIsDefault?: boolean | undefined;
}

/** What an operator should know about the server hooks, in one sentence each. */
export interface ScriptSurvey {
  /** Pushes are refused, or bypass hooks that the configuration names. */
  readonly problems: readonly string[];
  /** Files that look like hooks and do not run. */
  readonly ignored: readonly string[];
}

const repositoriesName = "repositories";
const ownName = "custom_hooks";
/** A survey reads at most this many directories below `repositories`. A push reports faults in the others. */
const maxSurveyedDirs = 500;
const maxSuspectDirs = 20;

/** Finds the server hooks for each push, and remembers enough to tell a lost directory from one that never had hooks. */
export class ScriptFinder {
  readonly #dir: string | undefined;
  readonly #isExplicit: boolean;
  #wasSeen = false;
  /** The device and inode of the directory when it last had entries. */
  #filledId: string | undefined;
  /** Directories of single repositories in which a push has met a fault. */
  readonly #suspects = new Set<string>();

  constructor({ customHooksDir, customHooksDirIsDefault = false }: ScriptFinderOptions) {
    this.#dir = customHooksDir;
    this.#isExplicit = customHooksDir !== undefined && !customHooksDirIsDefault;
  }

  /** Whether the operator has named a directory that has not existed yet. */
  get isMissing(): boolean {
    return this.#isExplicit && !this.#wasSeen;
  }

  /** Where the operator keeps hooks for one repository of a cluster, the same on every node. */
  dirOf(relativePath: string): string | undefined {
    return this.#dir === undefined ? undefined : join(this.#dir, repositoriesName, relativePath, ownName);
  }

  /** The hooks of a repository whose own are in `ownDirs`. Errors: `failed_precondition` if they cannot be listed. */
  async find(ownDirs: readonly string[]): Promise<ScriptFiles> {
    const common = await this.#listCommon();
    const absent = common && !common.names.includes(repositoriesName) ? join(common.dir, repositoriesName, sep) : undefined;
    const dirs = ownDirs.filter((dir) => absent === undefined || !dir.startsWith(absent));
    try {
      const files = await findScripts(dirs, common);
      const faulty = [...files.skipped, ...files.unreadable];
      this.#suspect(dirs.filter((dir) => faulty.some(({ file }) => file.startsWith(dir))));
      return files;
    } catch (error) {
      this.#suspect(dirs);
      throw error;
    }
  }

  /** Looks for faults as pushes would meet them. Never rejects. */
  async survey(): Promise<ScriptSurvey> {
    const problems = new Set<string>();
    const ignored: string[] = [];
    const refuse = (error: unknown) =>
      void problems.add(`pushes are refused, because ${error instanceof Error ? error.message : String(error)}`);
    const isSound = async (finding: Promise<ScriptFiles>) => {
      const files = await finding.catch(refuse);
      if (!files) return false;
      const unstartable = [...files.unreadable, ...(await defectiveScripts(files))];
      for (const { file, cause } of unstartable) problems.add(`${file} cannot be run: ${cause}`);
      for (const { file, cause } of files.skipped) if (!file.endsWith(".sample")) ignored.push(`${file} is skipped: ${cause}`);
      return unstartable.length + files.skipped.length === 0;
    };
    const common = await this.#listCommon().catch(refuse);
    if (common) {
      if (this.isMissing)
        problems.add(`${common.dir} does not exist, so pushes run no hooks from it; create it, or unset hooks.custom_hooks_dir`);
      await isSound(findScripts([], common));
      for (const file of await findMisplacedScripts(common.dir)) ignored.push(`${file} does not run; move it into ${file}.d`);
    }
    const hasOwn = common?.names.includes(repositoriesName) === true;
    const ownDirs = hasOwn ? (await findOwnDirs(common.dir)).dirs : [];
    for (const dir of new Set([...ownDirs, ...this.#suspects]))
      if (await isSound(findScripts([dir], undefined))) this.#suspects.delete(dir);
    return { problems: [...problems], ignored };
  }

  #suspect(dirs: readonly string[]): void {
    for (const dir of dirs) if (this.#suspects.size < maxSuspectDirs) this.#suspects.add(dir);
  }

  async #listCommon(): Promise<Listing | undefined> {
    const dir = this.#dir;
    if (dir === undefined) return undefined;
    if (!this.#isExplicit) return { dir, names: (await isNoDirectory(dir)) ? [] : ((await listIfPresent(dir)) ?? []) };
    const [names, found] = await Promise.all([listIfPresent(dir), stat(dir).catch(() => undefined)]);
    if (!names && !this.#wasSeen) return { dir, names: [] };
    if (!names || !found) throw unreadableHooks(dir, "it has vanished");
    this.#wasSeen = true;
    const id = `${found.dev}:${found.ino}`;
    if (names.length > 0) this.#filledId = id;
    // An unmounted volume leaves its empty mount point.
    else if (id !== (this.#filledId ?? id)) throw unreadableHooks(dir, "an empty directory has replaced it; is its volume mounted?");
    return { dir, names };
  }
}

/** The hooks whose first line keeps them from starting. */
async function defectiveScripts(files: ScriptFiles): Promise<readonly { readonly file: string; readonly cause: string }[]> {
  const found = [];
  for (const file of [...files["pre-receive"], ...files.update, ...files["post-receive"]]) {
    const defect = await findScriptDefect(file, dirname(file));
    if (defect && !defect.runsWithSh) found.push({ file, cause: defect.cause });
  }
  return found;
}

function isNoDirectory(path: string): Promise<boolean> {
  return stat(path).then(
    (found) => !found.isDirectory(),
    (error: unknown) => ["ENOENT", "ENOTDIR"].includes(errnoOf(error) ?? ""),
  );
}

/**
 * Searches `repositories` in `customHooksDir`, and follows links as a push does. Returns the `custom_hooks` directories and those that
 * cannot be searched for them, and whether it has looked everywhere. Never rejects.
 */
export async function findOwnDirs(customHooksDir: string): Promise<{ readonly dirs: readonly string[]; readonly isComplete: boolean }> {
  const dirs: string[] = [];
  const queue = [join(customHooksDir, repositoriesName)];
  let isComplete = true;
  for (const dir of queue) {
    const entries = await readdir(dir, { withFileTypes: true }).catch((error: unknown) => {
      if (errnoOf(error) !== "ENOTDIR" || dir === queue[0]) dirs.push(dir);
      return [];
    });
    for (const entry of entries) {
      if (entry.name === ownName) dirs.push(join(dir, ownName));
      else if (entry.isDirectory() || entry.isSymbolicLink()) {
        isComplete &&= queue.length < maxSurveyedDirs;
        if (isComplete) queue.push(join(dir, entry.name));
      }
    }
  }
  return { dirs, isComplete };
}
