import { readdir, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, type Clock, CodedError, linkSignals, shellQuote } from "../../base/index.ts";
import type { RefUpdate } from "../../refs/index.ts";
import { type ScratchBase, type ScratchDeps, ScratchRepository } from "../directories/scratch-repository.ts";
import type { GitCommand } from "../processes/command-table.ts";
import { outOfMemory } from "../processes/gated-child.ts";
import { type GitInvocation, gitFailed } from "../processes/process-gate.ts";
import type { ChildExit } from "../processes/spawner.ts";
import { type Remote, remoteAddress } from "./remote-address.ts";

/** Enough of a line to classify it. */
const maxLineLength = 32;

/** Reads the stderr of `git fetch`, which exits with 1 both for refs that it leaves alone and for refs that it fails to fetch or to write. */
class FetchErrors {
  #line = "";
  #hasRejected = false;
  #hasFailed = false;

  push(chunk: Uint8Array): void {
    const lines = (this.#line + Buffer.from(chunk).toString("latin1")).split("\n");
    this.#line = (lines.pop() as string).slice(0, maxLineLength);
    for (const line of lines) {
      if (line.startsWith(" ! [rejected]")) this.#hasRejected = true;
      else if (/^(?: ! |error:|fatal:)/.test(line)) this.#hasFailed = true;
    }
  }

  /** Whether git has only refused to move refs, because that would be no fast-forward or replace a tag. */
  get areOnlyRejections(): boolean {
    return this.#hasRejected && !this.#hasFailed;
  }
}

export interface RemoteSessionDeps extends ScratchDeps {
  readonly clock: Clock;
  /** A fetch that downloads more is ended. */
  readonly maxPackBytes: number;
  /** Whether git knows `http.curloptResolve`. */
  readonly pinsAddresses: boolean;
  /** Whether git knows `fetch --porcelain`. */
  readonly hasPorcelain: boolean;
}

export interface RemoteRefs {
  /** Object ids by ref name, without peeled tags. */
  readonly refs: ReadonlyMap<ByteString, string>;
  /** The targets of the symbolic refs that the remote discloses, HEAD among them. */
  readonly targets: ReadonlyMap<ByteString, ByteString>;
}

export interface RemoteFetch {
  readonly refspecs: readonly string[];
  /** Whether refs move also if that is no fast-forward. Otherwise such refs stay. */
  readonly force: boolean;
  readonly prune: boolean;
  /** Whether all tags are fetched, or only what the refspecs name. */
  readonly tags: boolean;
}

const transportConfig = {
  // A redirect would escape the caller's check of the address, and take the credentials along.
  "http.followRedirects": "false",
  "http.lowSpeedLimit": "1",
  "http.lowSpeedTime": "600",
  // All downloads land in the pack directory, whose size is watched.
  "fetch.unpackLimit": "1",
  "core.fsync": "none",
};
const maxListingBytes = 128 * 1024 ** 2;
const sizeCheckEveryMs = 1000;

/**
 * Talks to a remote from a scratch repository that has the refs of its base and borrows its objects. Nothing that it fetches reaches the base.
 * Disposing removes it. All methods fail with `failed_precondition` and git's explanation if the remote fails, with `not_found` if an HTTP
 * remote has no such repository.
 */
export class RemoteSession implements AsyncDisposable {
  readonly #scratch: ScratchRepository;
  readonly #config: Readonly<Record<string, string>>;
  readonly #deps: RemoteSessionDeps;

  private constructor(scratch: ScratchRepository, config: Readonly<Record<string, string>>, deps: RemoteSessionDeps) {
    this.#scratch = scratch;
    this.#config = config;
    this.#deps = deps;
  }

  /** Errors: `invalid_argument` for a remote that is not allowed, `failed_precondition` if git is too old to honour its resolved address. */
  static async open(remote: Remote, base: ScratchBase, deps: RemoteSessionDeps, signal: AbortSignal): Promise<RemoteSession> {
    const { config, sshOptions } = remoteAddress(remote);
    if ("http.curloptResolve" in config && !deps.pinsAddresses) {
      throw new CodedError("failed_precondition", "resolved_address needs git 2.37 or newer");
    }
    const scratch = await ScratchRepository.create(base, { withRefs: true, isRemote: true }, deps, signal);
    try {
      const ssh = sshOptions && {
        "core.sshCommand": await sshCommand(remote, sshOptions, scratch.directories.gitDir),
        "ssh.variant": "ssh",
      };
      return new RemoteSession(scratch, { ...transportConfig, ...config, ...ssh }, deps);
    } catch (error) {
      await scratch[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Lists HEAD, and unless `headOnly` the branches and tags. Errors: `limit_exceeded`. */
  async list({ headOnly }: { readonly headOnly: boolean }, signal: AbortSignal): Promise<RemoteRefs> {
    const flags = ["--symref", "origin", "HEAD", ...(headOnly ? [] : ["refs/heads/*", "refs/tags/*"])];
    const { text, exit } = await this.#contact({ command: "ls-remote", flags }, signal);
    if (exit.code !== 0) throw remoteFailure("ls-remote", exit);
    const [refs, targets] = [new Map<ByteString, string>(), new Map<ByteString, ByteString>()];
    // Git's patterns also match the ends of other names.
    for (const [, target, oid = "", name = ""] of text.matchAll(
      /^(?:ref: ([^\t\n]+)|([0-9a-f]+))\t(HEAD|refs\/(?:heads|tags)\/[^\n^]+)$/gm,
    )) {
      if (target === undefined) refs.set(name, oid);
      else targets.set(name, target);
    }
    return { refs, targets };
  }

  /** Fetches, and returns how the refs of the base would change. Errors: `limit_exceeded`. */
  async fetch({ refspecs, force, prune, tags }: RemoteFetch, signal: AbortSignal): Promise<readonly RefUpdate[]> {
    if (refspecs.some((refspec) => /\p{Cc}/u.test(refspec))) throw new CodedError("invalid_argument", "a refspec has a control character");
    const flags = ["--no-recurse-submodules", tags ? "--tags" : "--no-tags", ...(force ? ["--force"] : []), ...(prune ? ["--prune"] : [])];
    const stderr = new FetchErrors();
    const onStderr = (chunk: Uint8Array) => stderr.push(chunk);
    const stop = new AbortController();
    using linked = linkSignals(signal, stop.signal);
    this.#watchSize(linked.signal).catch((error: unknown) => stop.abort(error));
    try {
      const config = { "remote.origin.fetch": refspecs };
      const run = (...more: string[]) =>
        this.#contact({ command: "fetch", flags: [...flags, ...more, "origin"], config, onStderr }, linked.signal);
      const { exit } = await run();
      if (exit.code !== 0 && !(exit.code === 1 && stderr.areOnlyRejections)) throw remoteFailure("fetch", exit);
      if (exit.code === 0 || !this.#deps.hasPorcelain) return await this.#scratch.changes(signal);
      // Git 2.52 writes no ref at all if it rejects one. A dry run lists the updates that are still due.
      const due = await run("--dry-run", "--porcelain");
      if (due.exit.code !== 0 && !(due.exit.code === 1 && stderr.areOnlyRejections)) throw remoteFailure("fetch", due.exit);
      const lines = due.text.matchAll(/^[ +*t] [0-9a-f]+ ([0-9a-f]+) (refs\/[^\n]+)$/gm);
      return await this.#scratch.changes(signal, new Map(Array.from(lines, ([, oid = "", ref = ""]) => [ref, oid])));
    } finally {
      stop.abort();
    }
  }

  /** A pack with the objects that these updates need beyond the history of the base. Errors: `git_failed`. */
  pack(updates: readonly RefUpdate[], signal: AbortSignal): AsyncGenerator<Uint8Array> {
    return this.#scratch.pack(updates, signal);
  }

  /** Sets refs of the remote to objects of the base, or deletes those without an `oid`. */
  async push(refs: readonly { readonly name: ByteString; readonly oid?: string }[], force: boolean, signal: AbortSignal): Promise<void> {
    const refspecs = refs.map(({ name, oid = "" }) => `${oid}:${name}`);
    const { exit } = await this.#contact({ command: "push", flags: [...(force ? ["--force"] : []), "origin", ...refspecs] }, signal);
    if (exit.code !== 0) throw remoteFailure("push", exit);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#scratch[Symbol.asyncDispose]();
  }

  async #contact(invocation: GitInvocation, signal: AbortSignal): Promise<{ readonly text: ByteString; readonly exit: ChildExit }> {
    const config = { ...this.#config, ...invocation.config };
    await using child = await this.#deps.gate.start(
      { ...invocation, config, directories: this.#scratch.directories, isRemote: true },
      signal,
    );
    child.stdin.end();
    let text = "";
    for await (const chunk of child.stdout.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      text += chunk.toString("latin1");
      if (text.length > maxListingBytes) throw new CodedError("limit_exceeded", "the remote has too many refs", { maxListingBytes });
    }
    const exit = await child.exited;
    signal.throwIfAborted();
    return { text, exit };
  }

  /** Rejects when the download is too large, or when `signal` aborts. */
  async #watchSize(signal: AbortSignal): Promise<never> {
    const { clock, maxPackBytes } = this.#deps;
    const dir = this.#scratch.directories.objectDir;
    for (;;) {
      await clock.sleep(sizeCheckEveryMs, signal);
      // A dumb remote sends loose objects, or many packs. Git renames files meanwhile.
      const names = await readdir(dir, { recursive: true }).catch(() => []);
      const files = await Promise.all(names.map((name) => stat(join(dir, name)).catch(() => undefined)));
      if (files.reduce((sum, file) => sum + (file?.isFile() ? file.size : 0), 0) > maxPackBytes) {
        throw new CodedError("limit_exceeded", "the remote sends more than git.max_push_bytes", { maxPackBytes });
      }
    }
  }
}

/** Git's messages name the URL, from which the credentials were removed. */
function remoteFailure(command: GitCommand, exit: ChildExit): CodedError {
  const { stderr, problem } = exit;
  if (problem === outOfMemory) return gitFailed(command, exit);
  if (/^fatal: repository '.*' not found/m.test(stderr)) return new CodedError("not_found", "repository at given URL not found");
  return new CodedError("failed_precondition", `the remote failed: ${problem ?? stderr.trim().slice(-800)}`);
}

const fixedOptions = [
  ...["BatchMode=yes", "IdentitiesOnly=yes", "StrictHostKeyChecking=yes", "CheckHostIP=no"],
  ...["ConnectTimeout=60", "ServerAliveInterval=60"],
];

/**
 * Writes a request's key and known hosts into the private directory `dir`, and returns the shell command with which git starts ssh. Ssh uses
 * neither the configuration nor the keys of the node's user.
 */
async function sshCommand({ sshKey = "", knownHosts = "" }: Remote, options: readonly string[], dir: string): Promise<string> {
  // Ssh refuses a key without a trailing newline.
  await writeFile(join(dir, "ssh-key"), `${sshKey.trim()}\n`, { mode: 0o600 });
  await writeFile(join(dir, "known-hosts"), knownHosts, { mode: 0o600 });
  // Git runs in `dir`. Ssh would expand `%` and split at spaces in an absolute path.
  const files = [`IdentityFile=${sshKey === "" ? "none" : "ssh-key"}`, "UserKnownHostsFile=known-hosts"];
  return ["ssh", "-F/dev/null", ...[...fixedOptions, ...files, ...options].map((option) => shellQuote(`-o${option}`))].join(" ");
}
