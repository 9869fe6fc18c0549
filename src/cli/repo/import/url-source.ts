import { rm } from "node:fs/promises";
import type { ByteString } from "../../../base/index.ts";
import { downloadLfsObjects } from "./lfs-download.ts";
import { type GitDeps, gitOutput } from "./run-git.ts";
import type { Scratch } from "./scratch.ts";
import type { ImportSource, OpenSource } from "./source.ts";
import { readSourceRefs, resolveRefs, type SourceRefs } from "./source-refs.ts";

/** Aborts if a server sends less than a byte per second for five minutes. */
const lowSpeedOptions = ["-c", "http.lowSpeedLimit=1", "-c", "http.lowSpeedTime=300"];

/** A repository that git can fetch, with the configuration and credentials of the user. */
export class UrlSource implements ImportSource {
  readonly name: string;
  readonly isRemote = true;
  readonly #scratch: Scratch;
  readonly #git: GitDeps;

  constructor(url: string, scratch: Scratch, git: GitDeps) {
    this.name = url;
    this.#scratch = scratch;
    this.#git = git;
  }

  async readRefs(signal: AbortSignal): Promise<SourceRefs> {
    const text = await this.#run(["ls-remote", "--symref", "--", this.name], signal);
    const values = new Map<ByteString, string>();
    let head = "";
    for (const line of text.split("\n")) {
      const [value = "", name = ""] = line.split("\t");
      // The line with a symbolic ref's target comes before the one with its commit.
      if (name === "HEAD") head ||= value;
      // The peeled value of an annotated tag has its own line.
      else if (name.startsWith("refs/") && !name.endsWith("^{}") && !values.has(name)) values.set(name, value);
    }
    const objectFormat = [...values.values()].some((value) => /^[0-9a-f]{64}$/.test(value)) ? "sha256" : "sha1";
    return { objectFormat, ...resolveRefs(values, head) };
  }

  async open(refs: SourceRefs, signal: AbortSignal): Promise<OpenSource> {
    const gitDir = await this.#scratch.newGitDir(refs.objectFormat);
    const close = () => rm(gitDir, { recursive: true, force: true, maxRetries: 3 });
    try {
      // Without --update-shallow, git skips the refs of a shallow source and succeeds.
      const options = ["--quiet", "--update-shallow", "--no-tags", "--no-write-fetch-head", "--no-auto-maintenance", "--refmap="];
      await this.#run([`--git-dir=${gitDir}`, "fetch", ...options, "--", this.name, "+refs/*:refs/*"], signal);
      const fetched = await readSourceRefs(gitDir, this.#git, signal);
      const missing = [...refs.refs.keys()].filter((ref) => !fetched.refs.has(ref));
      const leftOut = [...refs.leftOut, ...missing.map((ref) => ({ ref, reason: "git could not fetch it" }))];
      // Git fetches a symbolic ref as an ordinary one.
      const symbolicRefs = new Map([...refs.symbolicRefs].filter(([, target]) => fetched.refs.has(target)));
      const ownRefs = new Map([...fetched.refs].filter(([ref]) => !symbolicRefs.has(ref)));
      return {
        refs: { ...fetched, head: refs.head, refs: ownRefs, symbolicRefs, leftOut },
        gitDir,
        lfsObjects: (pointers, signal) => downloadLfsObjects({ url: this.name, gitDir, head: refs.head }, pointers, this.#git, signal),
        [Symbol.asyncDispose]: close,
      };
    } catch (error) {
      await close();
      throw error;
    }
  }

  #run(args: readonly string[], signal: AbortSignal): Promise<string> {
    return gitOutput({ args: [...lowSpeedOptions, ...args], environment: "user" }, this.#git, signal);
  }
}
