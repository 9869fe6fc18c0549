import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { existsSync, readFileSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { packageRoot } from "../../../src/base/index.ts";
import { until } from "../base/until.ts";

/** The answer to a call, with messages as protobuf's JSON has them. */
interface Answer {
  readonly code: string;
  readonly message: string;
  readonly details: readonly Record<string, unknown>[] | null;
  readonly responses: readonly Record<string, unknown>[] | null;
}

const sources = join(packageRoot, "test", "interop", "gitaly-client");
const program = join(packageRoot, "node_modules", ".cache", "gitaly-gossip", "gitaly-client");

export const hasGo = spawnSync("go", ["version"]).status === 0;
export const hasRuby = spawnSync("ruby", ["-e", "require 'grpc'"]).status === 0;
/** Calls through the initializer in docs/clients/ruby. */
export const rubyCommand = ["ruby", join(packageRoot, "test", "interop", "ruby-client.rb")];

/** Builds the program in test/interop/gitaly-client. Go keeps what has not changed. */
export async function buildGitalyClient(): Promise<void> {
  await mkdir(dirname(program), { recursive: true });
  const env = { ...process.env, GO111MODULE: "on", GOWORK: "off", GOTOOLCHAIN: "local" };
  const child = spawn("go", ["build", "-buildvcs=false", "-o", program, "."], { cwd: sources, env, stdio: ["ignore", "ignore", "pipe"] });
  let complaints = "";
  child.stderr.on("data", (chunk) => {
    complaints += chunk;
  });
  const [code] = await once(child, "close");
  if (code !== 0) throw new Error(`go build ended with ${code}: ${complaints}`);
}

/** A node as Gitaly's own client sees it. */
export class GitalyClientProgram implements AsyncDisposable {
  readonly #env: Record<string, string>;
  readonly #calls;
  readonly #answers: AsyncIterator<string>;

  /** `address` is HOST:PORT. Another `command` reads calls and writes answers in the same way. */
  constructor(address: string, secret: string, env: Readonly<Record<string, string>> = {}, command = [program, "call"]) {
    const own = { PATH: process.env["PATH"] ?? "", HOME: "/nonexistent", GITALY_ADDRESS: `tcp://${address}`, GITALY_SECRET: secret };
    this.#env = { ...own, ...env };
    this.#calls = spawn(command[0] as string, command.slice(1), { env: this.#env, stdio: ["pipe", "pipe", "inherit"] });
    this.#answers = createInterface({ input: this.#calls.stdout })[Symbol.asyncIterator]();
  }

  /** Calls a method, for example `RefService.ListRefs`. Bytes in requests are in base64. */
  async call(method: string, ...requests: readonly object[]): Promise<Answer> {
    this.#calls.stdin.write(`${JSON.stringify({ Method: method, Requests: requests })}\n`);
    const { value } = await this.#answers.next();
    return JSON.parse(value) as Answer;
  }

  /** The environment in which stock git reaches the node as over SSH, at URLs such as `git@host:group/app.git`. */
  get overSsh(): Record<string, string> {
    return { ...this.#env, GIT_SSH_VARIANT: "ssh", GIT_SSH_COMMAND: `'${program}' ssh` };
  }

  /** Serves git over HTTP as Workhorse does. `dir` is for its files. */
  async serveHttp(dir: string): Promise<{ readonly url: string } & AsyncDisposable> {
    const portFile = join(dir, "workhorse-port");
    const child = spawn(program, ["http", portFile], { env: this.#env, stdio: ["pipe", "inherit", "inherit"] });
    await until("the HTTP front has written its port", () => {
      if (child.exitCode !== null) throw new Error("the HTTP front has ended");
      return existsSync(portFile);
    });
    return {
      url: `http://127.0.0.1:${readFileSync(portFile, "utf8")}`,
      [Symbol.asyncDispose]: async () => {
        child.stdin.end();
        if (child.exitCode === null) await once(child, "close");
      },
    };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#calls.stdin.end();
    if (this.#calls.exitCode === null) await once(this.#calls, "close");
  }
}
