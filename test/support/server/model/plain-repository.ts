import { createHash } from "node:crypto";
import { mkdir, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type GitResult, runGit } from "../../git/stock-git.ts";

/** Every commit has this author and date, so equal content gets equal ids, in the model and on the nodes. */
export const author = { name: "Mo Del", email: "model@example.com", date: "2026-01-01T00:00:00+00:00" };
const signature = `${author.name} <${author.email}> ${Date.parse(author.date) / 1000} +0000`;
const env = Object.fromEntries(
  ["AUTHOR", "COMMITTER"].flatMap((role) => Object.entries(author).map(([key, value]) => [`GIT_${role}_${key.toUpperCase()}`, value])),
);

/** Ref values by full name. */
export type Refs = ReadonlyMap<string, string>;

/** Parses lines of an id and a ref name. */
export function parseRefs(text: string): Refs {
  return new Map([...text.matchAll(/^([0-9a-f]+)\s(refs\/[^^\n]+)$/gm)].map(([, oid = "", name = ""]) => [name, oid]));
}

/** Bytes that do not compress, and depend only on `seed`. */
export function noise(seed: string, sizeBytes: number): Buffer {
  return createHash("shake256", { outputLength: sizeBytes }).update(seed).digest();
}

/** A bare repository that only stock git touches. All of one sequence share an object directory, from which nothing is deleted. */
export class PlainRepository {
  readonly #dir: string;

  private constructor(dir: string) {
    this.#dir = dir;
  }

  static async create(dir: string, objectDir: string): Promise<PlainRepository> {
    await mkdir(join(dir, "refs"), { recursive: true });
    await mkdir(join(objectDir, "pack"), { recursive: true });
    await symlink(objectDir, join(dir, "objects"));
    await writeFile(join(dir, "HEAD"), "ref: refs/heads/main\n");
    return new PlainRepository(dir);
  }

  run(args: readonly string[], input = ""): Promise<GitResult> {
    return runGit(["--git-dir", this.#dir, ...args], { env, input: Buffer.from(input, "latin1") });
  }

  async git(args: readonly string[], input = ""): Promise<string> {
    const { code, stdout, stderr } = await this.run(args, input);
    if (code !== 0) throw new Error(`git ${args[0]} failed: ${stderr}`);
    return stdout.trimEnd();
  }

  async refs(): Promise<Refs> {
    return parseRefs(await this.git(["for-each-ref", "--format=%(objectname) %(refname)"]));
  }

  async setRefs(refs: Refs): Promise<void> {
    const deleted = [...(await this.refs()).keys()].filter((name) => !refs.has(name)).map((name) => `delete ${name}\n`);
    await this.git(["update-ref", "--stdin"], [...deleted, ...[...refs].map(([name, oid]) => `update ${name} ${oid}\n`)].join(""));
  }

  /** Points `ref` to a new commit that writes `files`, whose contents are Latin-1. */
  async commit(ref: string, parent: string | undefined, files: Readonly<Record<string, string>>): Promise<string> {
    const changes = Object.entries(files).map(([path, content]) => `M 100644 inline ${path}\ndata ${content.length}\n${content}\n`);
    const from = parent === undefined ? "" : `from ${parent}\n`;
    const commit = `commit ${ref}\nmark :1\ncommitter ${signature}\ndata 7\nchange\n${from}${changes.join("")}\nget-mark :1\n`;
    return await this.git(["fast-import", "--quiet", "--force"], commit);
  }

  /** The commit that a merge or a squash makes; undefined on a conflict. */
  async merge(ours: string, theirs: string, parents: readonly string[]): Promise<string | undefined> {
    const { code, stdout, stderr } = await this.run(["merge-tree", "--write-tree", ours, theirs]);
    if (code === 1) return undefined;
    if (code !== 0) throw new Error(`git merge-tree failed: ${stderr}`);
    return await this.git(["commit-tree", "-m", "change", ...parents.flatMap((parent) => ["-p", parent]), stdout.trim()]);
  }

  async reachedBy(tips: Iterable<string>): Promise<ReadonlySet<string>> {
    const listed = await this.git(["rev-list", "--objects", "--no-object-names", "--stdin"], [...tips].map((oid) => `${oid}\n`).join(""));
    return new Set(listed.match(/\S+/g));
  }

  /** The objects of all repositories of the sequence. */
  async everyObject(): Promise<readonly string[]> {
    return (await this.git(["cat-file", "--batch-all-objects", "--batch-check=%(objectname)"])).match(/\S+/g) ?? [];
  }
}
