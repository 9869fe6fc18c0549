import type { HttpDownload, StartDownload } from "../access/index.ts";
import { abortable, type Clock, CodedError, startDeadline } from "../base/index.ts";
import { type GitlabOptions, gitlabRequest } from "./gitlab-client.ts";

export interface GitlabLargeFilesDeps {
  readonly get: StartDownload;
  readonly clock: Clock;
}

/** A large file on its way from GitLab. */
interface GitlabFile {
  /** Undefined if GitLab does not say. */
  readonly sizeBytes: number | undefined;
  readonly content: AsyncIterable<Uint8Array>;
}

/** Reads the files of git-lfs that GitLab keeps for its projects. */
export class GitlabLargeFiles {
  readonly #options: GitlabOptions;
  readonly #deps: GitlabLargeFilesDeps;

  constructor(options: GitlabOptions, deps: GitlabLargeFilesDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /**
   * Undefined if the project has no such file. The connection closes when the content was read or `signal` aborts. Errors: `store_unavailable`,
   * the signal's reason.
   */
  async open(glRepository: string, sha256: string, signal: AbortSignal): Promise<GitlabFile | undefined> {
    const query = new URLSearchParams({ oid: sha256, gl_repository: glRepository });
    const { url, headers, route } = gitlabRequest(this.#options, `/lfs?${query}`, this.#deps.clock.now());
    const download = this.#deps.get(url, headers, signal, route);
    const { status, sizeBytes, body } = await this.#inTime(download.answer, download, signal);
    if (status === 200) return { sizeBytes, content: this.#read(body[Symbol.asyncIterator](), download, signal) };
    download.close();
    if (status === 404) return undefined;
    throw new CodedError("store_unavailable", "GitLab refused to send an LFS object; check gitlab.secret_file and GitLab's log", {
      status,
    });
  }

  async *#read(body: AsyncIterator<Uint8Array>, download: HttpDownload, signal: AbortSignal): AsyncGenerator<Uint8Array> {
    try {
      for (;;) {
        const { done, value } = await this.#inTime(body.next(), download, signal);
        if (done) return;
        yield value;
      }
    } finally {
      download.close();
    }
  }

  /** A file may take any time, as long as GitLab goes on sending. */
  async #inTime<T>(next: Promise<T>, download: HttpDownload, signal: AbortSignal): Promise<T> {
    using deadline = startDeadline(this.#deps.clock, this.#options.readTimeoutMs, signal);
    try {
      return await abortable(next, deadline.signal);
    } catch (cause) {
      download.close();
      signal.throwIfAborted();
      throw new CodedError("store_unavailable", "GitLab did not send an LFS object; check that gitlab.url responds", {}, { cause });
    }
  }
}
