import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, type Clock, CodedError, type RepositoryName } from "../../base/index.ts";
import {
  type AdvertiseOptions,
  type CommitGraph,
  type Git,
  type GitObject,
  type GitService,
  type GraphRequest,
  isReportedToClient,
  type ObjectDraft,
  type ObjectInfo,
  type ProgramOutput,
  type ReadCommand,
  type ReadObjectOptions,
  type UploadPackOptions,
  type VersionView,
} from "../../git/index.ts";
import { type ObjectFormat, type ProtectedBranches, type RefView, type SymbolicRefs, visibleRefs } from "../../refs/index.ts";
import type { RepositoryInfo, RepositoryVersion } from "../repositories.ts";
import type { RepositoryLayout } from "../repository-layout.ts";
import { diskLayout } from "./disk-layout.ts";
import type { DiskView } from "./disk-repository.ts";
import { undefinedIfNotFound } from "./file-stamp.ts";
import { hideRefsValues } from "./hidden-refs.ts";
import { protectedBranchesOf } from "./protection-config.ts";
import { repositoryInfo } from "./repository-info.ts";

/** A repository on the disk, with its refs as they were at one moment. */
export class StandaloneVersion implements RepositoryVersion {
  readonly #name: RepositoryName;
  readonly #view: DiskView;
  readonly #git: Git;
  readonly #clock: Clock;

  constructor(name: RepositoryName, view: DiskView, { git, clock }: { readonly git: Git; readonly clock: Clock }) {
    this.#name = name;
    this.#view = view;
    this.#git = git;
    this.#clock = clock;
  }

  get objectFormat(): ObjectFormat {
    return this.#view.objectFormat;
  }

  get head(): ByteString {
    return this.#view.head;
  }

  get refs(): RefView {
    return this.#view.refs;
  }

  get symbolicRefs(): SymbolicRefs {
    return this.#view.symbolicRefs;
  }

  get protectedBranches(): ProtectedBranches {
    return protectedBranchesOf(this.#view.config);
  }

  async info(signal: AbortSignal): Promise<RepositoryInfo> {
    return await repositoryInfo(this.#name.relativePath, this.#view, signal);
  }

  layout(signal: AbortSignal): Promise<RepositoryLayout> {
    return diskLayout(this.#view, this.#clock.now(), signal);
  }

  async config(signal: AbortSignal): Promise<ByteString> {
    const text = await readFile(join((await this.#view.snapshot(signal)).gitDir, "config"), "latin1").catch(undefinedIfNotFound);
    if (text === undefined) throw new CodedError("not_found", "the repository has no config file");
    return text;
  }

  async readObject(revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<GitObject | undefined> {
    return await this.#git.readObject(this.#view, revision, options, signal);
  }

  async readMany(
    revisions: readonly ByteString[],
    as: "commit" | "tree" | "tag",
    signal: AbortSignal,
  ): Promise<readonly (GitObject | undefined)[]> {
    return await this.#git.readMany(this.#view, revisions, as, signal);
  }

  async describeObject(revision: ByteString, options: ReadObjectOptions, signal: AbortSignal): Promise<ObjectInfo | undefined> {
    return await this.#git.describeObject(this.#view, revision, options, signal);
  }

  output(command: ReadCommand, signal: AbortSignal): AsyncIterable<Uint8Array> {
    return this.#git.output(this.#view, command, signal);
  }

  async read<T>(work: (view: VersionView) => Promise<T>): Promise<T> {
    return await work(this.#view);
  }

  commitGraph(request: GraphRequest, signal: AbortSignal): Promise<CommitGraph | undefined> {
    return this.#git.commitGraph(this.#view, request, signal);
  }

  createDraft(): Promise<ObjectDraft> {
    return this.#git.createDraft(this.#view.objectFormat);
  }

  fsck(signal: AbortSignal): Promise<ByteString> {
    return this.#git.fsck(this.#view, signal);
  }

  advertise(service: GitService, gitProtocol: string, options?: AdvertiseOptions): Iterable<Uint8Array> {
    const visibleView = visible(this.#view, service === "git-receive-pack" ? "receive" : "uploadpack");
    return this.#git.advertise(visibleView, service, gitProtocol, options);
  }

  async *uploadPack(body: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncGenerator<Uint8Array> {
    try {
      yield* this.#git.uploadPack(visible(this.#view, "uploadpack"), body, options);
    } catch (error) {
      // The client has received git's explanation already.
      if (!isReportedToClient(error)) throw error;
    }
  }

  negotiatedFetch(stdin: AsyncIterable<Uint8Array>, options: UploadPackOptions): AsyncIterable<ProgramOutput> {
    return this.#git.negotiatedFetch(this.#view, stdin, options);
  }

  uploadArchive(request: Uint8Array, signal: AbortSignal): AsyncIterable<ProgramOutput> {
    return this.#git.uploadArchive(this.#view, request, signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {}
}

/** The view without hidden refs. */
function visible(view: DiskView, service: "uploadpack" | "receive"): VersionView {
  const values = hideRefsValues(view.config.entries, service);
  return values.length === 0 ? view : { ...view, refs: visibleRefs(view.refs, values) };
}
