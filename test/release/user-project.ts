import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { expect } from "vitest";
import { packageRoot } from "../../src/base/index.ts";
import { tempDir } from "../support/base/temp-dir.ts";
import { type ReadyFacts, removeDataDirs } from "../support/server/gitaly-process.ts";

const exec = promisify(execFile);
const isRoot = process.getuid?.() === 0;
const nobody = 65_534;

/** An npm project outside the checkout. Its commands never run as root. Disposing it stops its nodes and removes it. */
export class UserProject implements AsyncDisposable {
  readonly dir: string;
  readonly #env: NodeJS.ProcessEnv;
  readonly #nodes: ChildProcess[] = [];

  private constructor(dir: string, env: NodeJS.ProcessEnv) {
    this.dir = dir;
    this.#env = env;
  }

  static async create(): Promise<UserProject> {
    const { path } = await tempDir();
    await writeFile(join(path, "package.json"), '{ "private": true }\n');
    // `npm run` sets variables and a PATH that lead back to the checkout.
    const inherited = Object.entries(process.env).filter(
      ([name]) => !/^(npm_|git_(?!ssl)|gitaly_|xdg_|node_(path|env|options))/i.test(name),
    );
    const programs = (process.env["PATH"] ?? "").split(delimiter).filter((one) => !one.includes("node_modules"));
    const registry = (await exec("npm", ["config", "get", "registry"])).stdout.trim();
    const env = { ...Object.fromEntries(inherited), PATH: programs.join(delimiter), npm_config_registry: registry };
    if (isRoot) await mkdir(join(path, "home"));
    const project = new UserProject(path, isRoot ? { ...env, HOME: join(path, "home") } : env);
    await project.adoptFiles();
    return project;
  }

  /** Gives the user the files that the test has put into the project. */
  async adoptFiles(): Promise<void> {
    if (isRoot) await exec("chown", ["-R", `${nobody}:${nobody}`, this.dir]);
  }

  get #options() {
    return { cwd: this.dir, env: this.#env, ...(isRoot ? { uid: nobody, gid: nobody } : {}) };
  }

  /** Rejects with the command's output unless it exits with 0. */
  async run(command: string, ...args: string[]): Promise<{ stdout: string; stderr: string }> {
    return await exec(command, args, { ...this.#options, timeout: 600_000, maxBuffer: 2 ** 26 });
  }

  /** Returns npm's warnings. */
  async install(...args: string[]): Promise<string> {
    return (await this.run("npm", "install", "--no-audit", "--no-fund", "--prefer-offline", "--loglevel=warn", ...args)).stderr;
  }

  get command(): string {
    return join(this.dir, "node_modules", ".bin", "gitaly");
  }

  /** Runs the installed `gitaly serve` on free ports, and resolves when it is ready. `node` is the Node that runs it. */
  async serve(name: string, args: readonly string[] = [], node?: string): Promise<ReadyFacts> {
    const ports = ["--listen-addr", "--http-addr", "--gossip-addr"].flatMap((flag) => [flag, "127.0.0.1:0"]);
    const readyFile = join(this.dir, `${name}.json`);
    const env = { ...this.#env, PATH: [...(node ? [dirname(node)] : []), this.#env["PATH"]].join(delimiter), GITALY_DRAIN_LINGER: "0s" };
    const child = spawn(this.command, ["serve", "--data-dir", name, "--ready-file", readyFile, ...ports, ...args], {
      ...this.#options,
      env,
    });
    this.#nodes.push(child);
    const output: string[] = [];
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => output.push(String(chunk)));
    await expect.poll(() => existsSync(readyFile) || child.exitCode !== null).toBe(true);
    expect(child.exitCode, output.join("")).toBeNull();
    return JSON.parse(readFileSync(readyFile, "utf8")) as ReadyFacts;
  }

  async stopNodes(signal: NodeJS.Signals = "SIGTERM"): Promise<void> {
    const running = this.#nodes.splice(0).filter((child) => child.exitCode === null && child.signalCode === null);
    for (const child of running.reverse()) {
      child.kill(signal);
      await once(child, "exit");
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stopNodes("SIGKILL");
    await removeDataDirs(this.dir);
  }
}

/** Compiles TypeScript files of the project with this repository's compiler, as a strict user would. */
export async function compile(project: UserProject, files: readonly string[]): Promise<void> {
  const compiler = join(packageRoot, "node_modules", "typescript-native", "bin", "tsc");
  const settings = ["--strict", "--module", "nodenext", "--target", "es2023", "--lib", "es2023,esnext.disposable", "--types", "node"];
  await exec(process.execPath, [compiler, ...settings, "--skipLibCheck", ...files], { cwd: project.dir }).catch((error) => {
    throw new Error(`does not compile:\n${error.stdout}${error.stderr}`);
  });
}
