import { readdir, readFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, type Clock, CodedError, forEachInSlices, type RepositoryName, undefinedIfNotFound } from "../../base/index.ts";
import {
  type AdvertiseOptions,
  type Git,
  type GitService,
  isReportedToClient,
  readAlternates,
  type UploadPackOptions,
  type VersionView,
} from "../../git/index.ts";
import { type ProtectedBranches, visibleRefs } from "../../refs/index.ts";
import { filesBelow, totalBytes } from "../files-below.ts";
import type { RepositoryLayout } from "../repository-layout.ts";
import { type RepositoryInfo, RepositoryVersion } from "../repository-version.ts";
import { hideRefsValues } from "./config-reader.ts";
import type { DiskView } from "./disk-repository.ts";
import { protectedBranchesOf } from "./protection-config.ts";

/** As in Gitaly, older loose objects count as unreachable, because a repack would have packed them otherwise. */
const staleAfterMs = 14 * 86_400_000;

/** A repository on the disk, with its refs as they were at one moment. */
export class StandaloneVersion extends RepositoryVersion {
  readonly staleMs = undefined;
  readonly repoId = undefined;
  readonly #name: RepositoryName;
  readonly #view: DiskView;
  readonly #git: Git;
  readonly #clock: Clock;

  constructor(name: RepositoryName, view: DiskView, { git, clock }: { readonly git: Git; readonly clock: Clock }) {
    super(view, git);
    this.#name = name;
    this.#view = view;
    this.#git = git;
    this.#clock = clock;
  }

  get protectedBranches(): ProtectedBranches {
    return protectedBranchesOf(this.#view.config);
  }

  async info(signal: AbortSignal): Promise<RepositoryInfo> {
    const view = this.#view;
    const { gitDir, objectDir } = await view.snapshot(signal);
    const [created, packs, files] = await Promise.all([stat(gitDir), namesIn(join(objectDir, "pack")), filesBelow(gitDir, signal)]);
    let refCount = 0;
    await forEachInSlices(view.refs.withPrefix(""), () => void refCount++);
    return {
      path: this.#name.relativePath,
      repoId: "",
      objectFormat: view.objectFormat,
      head: view.head,
      generation: 0,
      sizeBytes: totalBytes(files),
      refCount,
      packCount: packs.filter((name) => name.endsWith(".pack")).length,
      replicas: 0,
      placement: "",
      createdAtMs: Math.trunc(created.birthtimeMs),
      expiresAtMs: 0,
      updatedAtMs: Math.trunc(created.mtimeMs),
    };
  }

  layout(signal: AbortSignal): Promise<RepositoryLayout> {
    return diskLayout(this.#view, this.#clock.now(), signal);
  }

  async config(signal: AbortSignal): Promise<ByteString> {
    const text = await readFile(join((await this.#view.snapshot(signal)).gitDir, "config"), "latin1").catch(undefinedIfNotFound);
    if (text === undefined) throw new CodedError("not_found", "the repository has no config file");
    return text;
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

  async [Symbol.asyncDispose](): Promise<void> {}
}

/** The view without hidden refs. */
function visible(view: DiskView, service: "uploadpack" | "receive"): VersionView {
  const values = hideRefsValues(view.config.entries, service);
  return values.length === 0 ? view : { ...view, refs: visibleRefs(view.refs, values) };
}

async function namesIn(dir: string): Promise<readonly string[]> {
  return (await readdir(dir).catch(undefinedIfNotFound)) ?? [];
}

/** The layout of a bare repository. */
async function diskLayout(view: DiskView, nowMs: number, signal: AbortSignal): Promise<RepositoryLayout> {
  const { gitDir } = await view.snapshot(signal);
  const files = (await filesBelow(gitDir, signal)).filter(({ path }) => !path.startsWith("objects/tmp_objdir-"));
  const matching = (pattern: RegExp) => files.filter(({ path }) => pattern.test(path));
  const inPackDir = new Set(matching(/^objects\/pack\//).map(({ path }) => path));
  const loose = matching(/^objects\/[0-9a-f]{2}\/[0-9a-f]{38,62}$/);
  const stale = loose.filter(({ modifiedMs }) => nowMs - modifiedMs > staleAfterMs);
  return {
    sizeBytes: totalBytes(files),
    objectDirBytes: totalBytes(matching(/^objects\//)),
    packs: matching(/^objects\/pack\/pack-[^/]+\.pack$/).map(({ path, sizeBytes }) => {
      const has = (extension: string) => inPackDir.has(path.replace(/pack$/, extension));
      return { sizeBytes, isCruft: has("mtimes"), isKept: has("keep"), hasReverseIndex: has("rev") };
    }),
    loose: { count: loose.length, bytes: totalBytes(loose), staleCount: stale.length, staleBytes: totalBytes(stale) },
    refs: {
      storage: view.config.refStorage,
      looseCount: view.config.refStorage === "files" ? matching(/^refs\//).length : 0,
      packedBytes: totalBytes(matching(/^packed-refs$/)),
    },
    alternates: await readAlternates(join(gitDir, "objects")),
  };
}
