import { readdir, readFile, readlink } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, CodedError, errnoOf } from "../../../base/index.ts";
import { isRefName, isZeroOid, maxSymbolicRefs, mayPointAt, type ObjectFormat, type SymbolicRefs } from "../../../refs/index.ts";
import { configSection, readIfExists } from "./git-files.ts";
import { type GitDeps, gitOutput } from "./run-git.ts";

/** A ref that cannot be copied, and why. */
interface SkippedRef {
  readonly ref: ByteString;
  readonly reason: string;
}

/** A snapshot of a repository's refs. */
export interface SourceRefs {
  readonly objectFormat: ObjectFormat;
  /** The full name of the branch that HEAD points to, which may be unborn; undefined if it points to something else. */
  readonly head: ByteString | undefined;
  /** Object ids by full name; what a push can create. */
  readonly refs: ReadonlyMap<ByteString, string>;
  /** Symbolic refs that point to one of `refs`. */
  readonly symbolicRefs: SymbolicRefs;
  readonly leftOut: readonly SkippedRef[];
}

const maxConcurrentReads = 32;
const maxSymbolicHops = 5;
const objectId = /^(?:[0-9a-f]{40}|[0-9a-f]{64})$/;
const symbolic = /^ref:\s*(\S.*?)\s*$/;

/**
 * Reads the refs of the git directory `gitDir` without a child process, as other programs may write to it meanwhile. Errors:
 * `failed_precondition` for a shallow repository, `corrupt`, `git_failed`, and those of the file system.
 */
export async function readSourceRefs(gitDir: string, git: GitDeps, signal: AbortSignal): Promise<SourceRefs> {
  const extensions = configSection((await readIfExists(join(gitDir, "config"))) ?? "", "extensions");
  if (((await readIfExists(join(gitDir, "shallow"))) ?? "") !== "") {
    throw new CodedError("failed_precondition", "the repository is shallow: complete it with git fetch --unshallow first");
  }
  const objectFormat = extensions.get("objectformat")?.toLowerCase() === "sha256" ? "sha256" : "sha1";
  const { values, head } =
    (extensions.get("refstorage") ?? "files").toLowerCase() === "files"
      ? await readRefFiles(gitDir, signal)
      : await readRefsWithGit(gitDir, git, signal);
  return { objectFormat, ...resolveRefs(values, head) };
}

/** Values as the files have them: an object id, `ref: NAME`, or something damaged. */
type RawRefs = ReadonlyMap<ByteString, string>;

async function readRefFiles(gitDir: string, signal: AbortSignal): Promise<{ values: RawRefs; head: string }> {
  const head = await readHead(join(gitDir, "HEAD"));
  const loose = new Map<ByteString, string>();
  const directories: ByteString[] = ["refs"];
  for (let directory = directories.pop(); directory !== undefined; directory = directories.pop()) {
    signal.throwIfAborted();
    const files: ByteString[] = [];
    for (const entry of await readdir(bytePath(gitDir, directory), { withFileTypes: true, encoding: "latin1" }).catch(emptyIfMissing)) {
      const name = `${directory}/${entry.name}`;
      if (entry.isDirectory()) directories.push(name);
      else if (!name.endsWith(".lock")) files.push(name);
    }
    for (let at = 0; at < files.length; at += maxConcurrentReads) {
      const batch = files.slice(at, at + maxConcurrentReads);
      const texts = await Promise.all(batch.map((name) => readIfExists(bytePath(gitDir, name))));
      for (const [index, text] of texts.entries()) if (text !== undefined) loose.set(batch[index] as ByteString, text.trim());
    }
  }
  // Read after the loose refs, so that a ref that git packs concurrently is found in one of the two.
  const packed = parsePackedRefs((await readIfExists(join(gitDir, "packed-refs"))) ?? "");
  return { values: new Map([...packed, ...loose]), head };
}

/** In very old repositories HEAD is a symbolic link to a branch, which may be unborn. */
async function readHead(path: string): Promise<string> {
  const link = await readlink(path, "latin1").catch(() => "");
  return link.startsWith("refs/") ? `ref: ${link}` : (await readFile(path, "latin1")).trim();
}

/** Repositories whose refs are not files, for example in the reftable format. */
async function readRefsWithGit(gitDir: string, git: GitDeps, signal: AbortSignal): Promise<{ values: RawRefs; head: string }> {
  const run = (...args: string[]) =>
    gitOutput({ args: ["-c", "safe.directory=*", `--git-dir=${gitDir}`, ...args], environment: "sealed" }, git, signal);
  const lines = (await run("for-each-ref", "--format=%(objectname) %(refname) %(symref)")).split("\n");
  const values = new Map<ByteString, string>();
  for (const line of lines) {
    const [oid = "", name, target] = line.split(" ");
    if (name !== undefined) values.set(name, target ? `ref: ${target}` : oid);
  }
  const head = await run("symbolic-ref", "--quiet", "HEAD").then(
    (target) => `ref: ${target.trim()}`,
    // HEAD is detached.
    () => run("rev-parse", "HEAD"),
  );
  return { values, head: head.trim() };
}

function splitLine(line: string): [ByteString, string] {
  const space = line.indexOf(" ");
  return [line.slice(space + 1), line.slice(0, space)];
}

function parsePackedRefs(text: string): Map<ByteString, string> {
  const refs = new Map<ByteString, string>();
  for (let start = 0; start < text.length; ) {
    const newline = text.indexOf("\n", start);
    const end = newline < 0 ? text.length : newline;
    const first = text[start];
    if (first !== "#" && first !== "^" && end > start) refs.set(...splitLine(text.slice(start, end)));
    start = end + 1;
  }
  return refs;
}

/** What can be pushed of `values`, each an object id or `ref: NAME`, as is `rawHead`. */
export function resolveRefs(values: ReadonlyMap<ByteString, string>, rawHead: string): Omit<SourceRefs, "objectFormat"> {
  const refs = new Map<ByteString, string>();
  const targets = new Map<ByteString, ByteString>();
  const leftOut: SkippedRef[] = [];
  for (const [name, raw] of values) {
    const { target, value } = follow(values, raw);
    if (target !== undefined) targets.set(name, target);
    // Git ignores a dangling symbolic ref.
    if (value === undefined) continue;
    if (!objectId.test(value) || isZeroOid(value)) leftOut.push({ ref: name, reason: "its value is damaged" });
    else if (!isRefName(name)) leftOut.push({ ref: name, reason: "git rejects this ref name in a push" });
    else refs.set(name, value);
  }
  const validSymbolicRefs = [...targets].filter(([name, target]) => refs.has(target) && mayPointAt(name, target));
  // A repository accepts no more than this. The others become ordinary refs.
  const symbolicRefs = new Map(validSymbolicRefs.sort(([a], [b]) => (a < b ? -1 : 1)).slice(0, maxSymbolicRefs));
  for (const name of symbolicRefs.keys()) refs.delete(name);
  const named = symbolic.exec(rawHead)?.[1];
  const target = named === undefined ? undefined : (symbolicRefs.get(named) ?? named);
  if (target === undefined && objectId.test(rawHead) && ![...refs.values()].includes(rawHead)) {
    leftOut.push({ ref: "HEAD", reason: `no ref names its commit ${rawHead}` });
  }
  const head = target?.startsWith("refs/heads/") ? target : undefined;
  if (target !== undefined && head === undefined) leftOut.push({ ref: "HEAD", reason: "it points to a ref that is not a branch" });
  return { head, refs, symbolicRefs, leftOut };
}

/** Follows symbolic refs to the final value, and the ref that has it. */
function follow(values: RawRefs, raw: string): { readonly target?: ByteString | undefined; readonly value?: string } {
  let value: string | undefined = raw;
  let target: ByteString | undefined;
  for (let hops = 0; hops < maxSymbolicHops && value !== undefined; hops++) {
    const next = symbolic.exec(value)?.[1];
    if (next === undefined) return { target, value };
    target = next;
    value = values.get(next);
  }
  return {};
}

function bytePath(gitDir: string, name: ByteString): Buffer {
  return Buffer.concat([Buffer.from(`${gitDir}/`, "utf8"), Buffer.from(name, "latin1")]);
}

function emptyIfMissing(error: unknown): never[] {
  if (errnoOf(error) === "ENOENT") return [];
  throw error;
}
