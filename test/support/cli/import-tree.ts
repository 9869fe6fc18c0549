import { spawn } from "node:child_process";
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { copyFileSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { git } from "../git/stock-git.ts";

export interface ImportTree {
  /** Paths below the root, in the order in which an import takes them. */
  readonly paths: readonly string[];
  /** The refs of a repository as `git ls-remote` prints them, without HEAD. */
  readonly refsOf: (path: string) => string;
}

const commits = 50;

/** Makes a directory of small bare repositories, no two neighbours with the same refs, and one with `bigMiB` of random content. */
export async function makeImportTree(root: string, options: { readonly small: number; readonly bigMiB: number }): Promise<ImportTree> {
  const template = join(root, "..", "template");
  const oids = await makeTemplate(template);
  const packs = readdirSync(join(template, "objects", "pack"));
  const refs = new Map<string, string>();
  for (let i = 0; i < options.small; i++) {
    const path = `small/${Math.floor(i / 100)}/${String(i).padStart(5, "0")}.git`;
    const dir = join(root, path);
    for (const name of ["objects/pack", "refs"]) mkdirSync(join(dir, name), { recursive: true });
    for (const name of packs) copyFileSync(join(template, "objects", "pack", name), join(dir, "objects", "pack", name));
    writeFileSync(join(dir, "HEAD"), "ref: refs/heads/main\n");
    const values = { "refs/heads/main": oids[i % commits], "refs/heads/side": oids[(i * 7) % commits], "refs/tags/v1": oids[0] };
    const lines = Object.entries(values).map(([name, oid]) => [oid, name] as const);
    writeFileSync(join(dir, "packed-refs"), lines.map((line) => `${line.join(" ")}\n`).join(""));
    refs.set(path, lines.map((line) => `${line.join("\t")}\n`).join(""));
  }
  if (options.bigMiB > 0) {
    await makeBig(join(root, "big.git"), options.bigMiB);
    refs.set("big.git", await git("ls-remote", "--refs", join(root, "big.git")));
  }
  return { paths: [...refs.keys()].sort(), refsOf: (path) => refs.get(path) ?? "" };
}

async function makeTemplate(dir: string): Promise<string[]> {
  await git("init", "--quiet", "--object-format=sha1", "--bare", dir);
  await fastImport(dir, function* () {
    for (let i = 0; i < commits; i++) yield* commit(i, [[`file-${i % 7}`, Buffer.from(`content ${i}\n`)]]);
  });
  return (await git("-C", dir, "rev-list", "main")).trim().split("\n");
}

async function makeBig(dir: string, mib: number): Promise<void> {
  await git("init", "--quiet", "--object-format=sha1", "--bare", "--initial-branch=main", dir);
  await fastImport(dir, function* () {
    for (let i = 0; i < mib; i++) yield* commit(i, [[`blob-${i}`, randomBytes(1024 * 1024)]]);
  });
}

function* commit(index: number, files: readonly (readonly [name: string, content: Buffer])[]): Generator<Buffer> {
  yield Buffer.from(
    `commit refs/heads/main\ncommitter A U Thor <author@example.com> ${1_700_000_000 + index} +0000\ndata 2\n${index % 10}\n`,
  );
  for (const [name, content] of files) {
    yield Buffer.from(`M 100644 inline ${name}\ndata ${content.length}\n`);
    yield content;
    yield Buffer.from("\n");
  }
}

/** Runs `git fast-import` so that its objects end up in a pack. */
async function fastImport(dir: string, stream: () => Iterable<Buffer>): Promise<void> {
  const args = ["-C", dir, "-c", "core.compression=1", "-c", "fastimport.unpackLimit=0", "fast-import", "--quiet"];
  const child = spawn("git", args, { stdio: ["pipe", "inherit", "inherit"] });
  const exited = once(child, "exit");
  for (const chunk of stream()) if (!child.stdin.write(chunk)) await once(child.stdin, "drain");
  child.stdin.end();
  const [code] = (await exited) as [number | null];
  if (code !== 0) throw new Error(`git fast-import ended with ${code}`);
}
