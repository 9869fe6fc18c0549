import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { describe, inject } from "vitest";
import { systemClock } from "../../../src/base/index.ts";
import type { CliClient } from "../../../src/cli/client.ts";
import { openClient } from "../../../src/cli/open-client.ts";
import { tempDir } from "../base/temp-dir.ts";
import { GitalyCaller, type Message, type RepositoryMessage } from "../grpc/gitaly-scene.ts";
import { GitLfsUser } from "../lfs/git-lfs.ts";
import { runFakeCli } from "./fake-cli.ts";

/** File contents by path. */
export type Files = Readonly<Record<string, string | Uint8Array>>;

interface Addresses {
  readonly grpc: string;
  readonly http: string;
}

type ClusterCalls = CliClient["cluster"];

let named = 0;

/** A user with a home directory, who reaches a shared node with git, git-lfs, the CLI and the JSON API. */
export class UserScene implements AsyncDisposable {
  readonly node: GitalyCaller;
  readonly user: GitLfsUser;
  readonly #addresses: Addresses;
  readonly #home: { readonly path: string } & AsyncDisposable;

  constructor(addresses: Addresses, home: { readonly path: string } & AsyncDisposable) {
    this.#addresses = addresses;
    this.#home = home;
    this.node = new GitalyCaller(addresses);
    this.user = new GitLfsUser(home.path, "ann");
  }

  /** A path in the home directory. */
  path(...parts: string[]): string {
    return join(this.#home.path, ...parts);
  }

  /** A name that no repository has. */
  newName(): RepositoryMessage {
    return { storageName: "default", relativePath: `users/r${process.pid}-${named++}.git` };
  }

  /** Creates a work tree with one commit on `main`. */
  async init(name: string, files: Files): Promise<string> {
    // Tests write ref files that git would refuse to.
    await this.user.git(this.path(), "-c", "init.defaultRefFormat=files", "init", "-q", "--object-format=sha1", "-b", "main", name);
    await this.commit(this.path(name), files);
    return this.path(name);
  }

  async commit(dir: string, files: Files): Promise<void> {
    this.write(dir, files);
    await this.user.git(dir, "add", ".");
    await this.user.git(dir, "commit", "-q", "-m", "Change files");
  }

  write(dir: string, files: Files): void {
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(dirname(join(dir, path)), { recursive: true });
      writeFileSync(join(dir, path), content);
    }
  }

  /** Pushes all branches of a work tree, with their LFS objects, to a new repository. */
  async publish(dir: string): Promise<RepositoryMessage> {
    const repository = await this.node.create({ defaultBranch: Buffer.from("main") });
    await this.user.git(dir, "push", "-q", "--all", this.node.urlOf(repository));
    return repository;
  }

  /** Returns the work tree of a new clone. Throws if the checkout lacks an LFS object. */
  async clone(repository: RepositoryMessage, branch = "main"): Promise<string> {
    const dir = this.path(`clone-${named++}`);
    await this.user.git(this.path(), "clone", "-q", "-b", branch, this.node.urlOf(repository), dir);
    return dir;
  }

  /** Runs `gitaly repo …`. */
  repo(...args: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
    return this.repoWith(() => ({}), ...args);
  }

  /** Runs `gitaly repo …` with some calls of the ClusterService replaced. */
  repoWith(
    replace: (real: ClusterCalls) => Partial<ClusterCalls>,
    ...args: string[]
  ): Promise<{ code: number; stdout: string; stderr: string }> {
    const connect: typeof openClient = (...options) => {
      const client = openClient(...options);
      const { cluster, repository, ref, commit, operation, ssh, smartHttp } = client;
      const others = { repository, ref, commit, operation, ssh, smartHttp };
      return { ...others, cluster: { ...cluster, ...replace(cluster) }, [Symbol.asyncDispose]: () => client[Symbol.asyncDispose]() };
    };
    const env = { PATH: process.env["PATH"] ?? "", HOME: this.path(), GIT_CONFIG_GLOBAL: this.path("gitconfig") };
    const line = ["repo", ...args, "--addr", `http://${this.#addresses.grpc}`];
    return runFakeCli(line, { env, deps: { clock: systemClock, connect } });
  }

  /** Sends a write to the JSON API. */
  async post(repository: RepositoryMessage, resource: string, body: object): Promise<{ status: number; body: Message }> {
    const response = await fetch(`${this.node.urlOf(repository)}/-/api/${resource}`, {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify({ author: { name: "Ann", email: "ann@example.com" }, ...body }),
    });
    return { status: response.status, body: await response.json() };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#home[Symbol.asyncDispose]();
  }
}

/** Defines the same tests for users of a clustered and of a standalone node. */
export function forUsersOfEachNode(define: (open: () => Promise<UserScene>, kind: "cluster" | "standalone") => void): void {
  const nodes = inject("gitalyNodes");
  describe.each(["cluster", "standalone"] as const)("%s", (kind) => define(async () => new UserScene(nodes[kind], await tempDir()), kind));
}
