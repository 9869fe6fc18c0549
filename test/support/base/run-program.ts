import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, constants, mkdtempSync, openSync, writeFileSync } from "node:fs";
import { Socket } from "node:net";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { sharedDirectory } from "../project/shared-fixtures.ts";

export interface ProgramOptions {
  readonly cwd?: string | undefined;
  /** The program's whole environment. */
  readonly env: Readonly<Record<string, string | undefined>>;
  readonly input?: Uint8Array | undefined;
  /** Kills the program. */
  readonly signal?: AbortSignal | undefined;
}

export interface ProgramResult {
  /** The exit status, or 128 and more if a signal ended the program. */
  readonly code: number;
  readonly stdout: Buffer;
  readonly stderr: Buffer;
}

const idleShells: Shell[] = [];

/**
 * Runs a program until it has ended and its output is closed. A test worker takes 10 to 30 ms of CPU time to fork, several times as much
 * as most git commands, so small shells that stay for the whole test run do that where they can.
 */
export async function runProgram(file: string, args: readonly string[], options: ProgramOptions): Promise<ProgramResult> {
  const dir = sharedDirectory();
  if (dir === undefined || process.platform !== "linux" || options.signal) return await runDirectly(file, args, options);
  const shell = idleShells.pop() ?? new Shell(dir);
  const result = await shell.run([file, ...args], options);
  idleShells.push(shell);
  return result;
}

async function runDirectly(file: string, args: readonly string[], { cwd, env, input, signal }: ProgramOptions): Promise<ProgramResult> {
  const child = spawn(file, args, { cwd, env, stdio: "pipe" });
  // The program may exit before it reads; its status says why.
  child.stdin.on("error", () => {}).end(input);
  const stop = () => child.kill("SIGKILL");
  signal?.addEventListener("abort", stop, { once: true });
  const [stdout, stderr] = [collect(child.stdout), collect(child.stderr)];
  const [code, endedBy] = (await once(child, "close")) as [number | null, NodeJS.Signals | null];
  signal?.removeEventListener("abort", stop);
  return { code: code ?? 128 + (endedBy === "SIGKILL" ? 9 : 0), stdout: await stdout, stderr: await stderr };
}

function collect(stream: NodeJS.ReadableStream): Promise<Buffer> {
  const chunks: Buffer[] = [];
  stream.on("data", (chunk: Buffer) => chunks.push(chunk));
  return new Promise((done) => stream.once("close", () => done(Buffer.concat(chunks))));
}

/** Runs one program at a time, whose output arrives through two FIFOs. It ends with this process. */
class Shell {
  readonly #process = spawn("/bin/sh", [], { cwd: "/", env: {}, stdio: ["pipe", "pipe", "ignore"] });
  readonly #statuses = createInterface({ input: this.#process.stdout })[Symbol.asyncIterator]();
  readonly #stdin: string;
  readonly #stdout: string;
  readonly #stderr: string;

  constructor(parent: string) {
    const dir = mkdtempSync(join(parent, "shell-"));
    [this.#stdin, this.#stdout, this.#stderr] = [join(dir, "stdin"), join(dir, "stdout"), join(dir, "stderr")];
    execFileSync("mkfifo", [this.#stdout, this.#stderr]);
    this.#process.stdin.on("error", () => {});
    for (const part of [this.#process, this.#process.stdin as Socket, this.#process.stdout as Socket]) part.unref();
  }

  async run(words: readonly string[], { cwd = ".", env, input }: ProgramOptions): Promise<ProgramResult> {
    const variables = Object.entries(env).flatMap(([name, value]) => (value === undefined ? [] : [`export ${quote(`${name}=${value}`)}`]));
    const script = [`cd ${quote(resolve(cwd))}`, "unset PWD OLDPWD", ...variables, `exec ${words.map(quote).join(" ")}`].join(" && ");
    if (script.includes("\0")) throw new Error(`a NUL cannot be passed to ${words[0]}`);
    writeFileSync(this.#stdin, input ?? "");
    const [stdout, stderr] = [openFifo(this.#stdout), openFifo(this.#stderr)];
    this.#process.stdin.write(`(${script}) <${quote(this.#stdin)} >${quote(this.#stdout)} 2>${quote(this.#stderr)}; echo $?\n`);
    const status = await this.#statuses.next();
    const output = await Promise.all([stdout(), stderr()]);
    if (status.done) throw new Error(`the shell ended while it ran ${words.join(" ")}`);
    return { code: Number(status.value), stdout: output[0], stderr: output[1] };
  }
}

/** Starts to read a FIFO. Returns a function that resolves with all its bytes, once the writers that it has by then have closed it. */
function openFifo(path: string): () => Promise<Buffer> {
  const bytes = collect(new Socket({ fd: openSync(path, constants.O_RDONLY | constants.O_NONBLOCK), writable: false }));
  // Without a writer, the FIFO could end before the shell has opened it.
  const writer = openSync(path, constants.O_WRONLY);
  return () => {
    closeSync(writer);
    return bytes;
  };
}

/** Unlike the product's `shellQuote`, it keeps control characters. */
function quote(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}
